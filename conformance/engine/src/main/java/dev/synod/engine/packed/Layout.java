package dev.synod.engine.packed;

import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.TupleValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The places of all variables, and their tables. Any thread may use it. */
@NullMarked
public final class Layout {
    private final Tables tables;
    private final List<Place> variables = new ArrayList<>();
    private final Map<Integer, Place> places = new HashMap<>();
    private int count;

    /** Creates a layout of at most so many words, whose tables may take about so many bytes. */
    public Layout(List<Shape> shapes, int words, long bytes) {
        tables = new Tables(words, bytes);
        for (Shape shape : shapes) {
            variables.add(newPlace(shape, TupleValue.of(IntValue.of(variables.size()))));
        }
    }

    private Place newPlace(Shape shape, TupleValue path) {
        int number = count++;
        Field whole = tables.newField(number, path, false, shape.form() == Shape.Form.WHOLE ? shape.codeBits() : 0);
        Field members = tables.newField(number, path, true, shape.memberBits());
        if (shape.form() == Shape.Form.MAP) {
            members.cellBits = shape.codeBits();
            members.nonCounts = tables.newField(number, path, false, 0);
        }
        List<Place> parts = new ArrayList<>();
        for (Shape part : shape.parts()) {
            parts.add(newPlace(part, path.append(shape.keys().get(parts.size()))));
        }
        Place place = new Place(number, count, shape, whole, members, parts);
        places.put(number, place);
        return place;
    }

    /** Returns the tables. */
    public Tables tables() {
        return tables;
    }

    /** Returns the place of each variable. */
    public List<Place> variables() {
        return variables;
    }

    /** Returns the number of places. */
    public int places() {
        return count;
    }

    /** Returns a place by its number. */
    public Place place(int number) {
        return Objects.requireNonNull(places.get(number));
    }
}
