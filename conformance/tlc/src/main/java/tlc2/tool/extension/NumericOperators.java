package tlc2.tool.extension;

import java.util.List;
import java.util.Map;
import java.util.function.IntBinaryOperator;
import org.jspecify.annotations.NullMarked;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/** Bit operations, and the operators for pictures and statistics. */
@NullMarked
final class NumericOperators {
    private NumericOperators() {
    }

    static List<Operator> operators() {
        return List.of(bitwise("&", (a, b) -> a & b), bitwise("|", (a, b) -> a | b), bitwise("^^", (a, b) -> a ^ b),
                Operator.constant("SVG", "SVGElemToString", 1, call -> new StringValue(markup(call, call.value(0)))),
                Operator.constant("SVG", "NodeOfRingNetwork", 5, call -> {
                    double angle = 2 * Math.PI / call.integer(4) * call.integer(3);
                    return Call.record(Map.of("x", IntValue.gen((int) (call.integer(0) + call.integer(2) * Math.cos(angle))),
                            "y", IntValue.gen((int) (call.integer(1) + call.integer(2) * Math.sin(angle)))));
                }),
                Operator.constant("SVG", "NodesOfDirectedMultiGraph", 3, call -> {
                    throw Launch.unsupported("NodesOfDirectedMultiGraph of module SVG,"
                            + " which also needs the CommunityModules jar as a library");
                }),
                Operator.constant("Statistics", "ChiSquare", 3, ChiSquare::fits));
    }

    private static Operator bitwise(String name, IntBinaryOperator operation) {
        return Operator.defined("Bitwise", name, 2, call -> IntValue.gen(operation.applyAsInt(call.integer(0), call.integer(1))));
    }

    private static String markup(Call call, Value element) {
        String tag = call.string(call.field(element, "name"));
        StringBuilder text = new StringBuilder("<").append(tag);
        Value attributes = call.field(element, "attrs");
        for (Value name : call.keys(attributes)) {
            text.append(' ').append(call.string(name).replace('_', '-')).append("='").append(call.string(call.at(attributes, name)))
                    .append('\'');
        }
        text.append('>').append(call.string(call.field(element, "innerText")).replace("<<", "&lt;&lt;").replace(">>", "&gt;&gt;"));
        Value children = call.field(element, "children");
        call.domain(children).forEach(key -> text.append(markup(call, call.at(children, key))));
        return text.append("</").append(tag).append('>').toString();
    }
}
