package dev.synod.trace.reader.syntax;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;
import synod.shaded.jackson.databind.node.StringNode;

/** Records as bytes, in a small part of the memory that their trees take. All are written before any is read. */
@NullMarked
public final class PackedRecords {
    private static final int MOST_WORDS = 1 << 14;
    private static final int LONGEST_WORD = 100;

    private enum Tag { OBJECT, ARRAY, TEXT, BARE_WORD, INT, LONG, OTHER }

    private static final List<Tag> TAGS = List.of(Tag.values());

    /** The first short strings of a log, which are stored as their numbers. */
    public static final class Dictionary {
        private final Map<String, Integer> numbers = new HashMap<>();
        private final String[] words = new String[MOST_WORDS];
    }

    private final Dictionary dictionary;
    /** Rare kinds of values, and those that exist once, stay nodes. */
    private final List<JsonNode> others = new ArrayList<>();
    private byte[] bytes = new byte[32];
    private int size;

    /** Creates an empty sequence. */
    public PackedRecords(Dictionary dictionary) {
        this.dictionary = dictionary;
    }

    /** Appends a number. */
    public void write(long number) {
        long rest = number;
        do {
            if (size == bytes.length) {
                bytes = Arrays.copyOf(bytes, size + size / 2);
            }
            bytes[size++] = (byte) (rest >>> 7 == 0 ? rest : rest | 0x80);
            rest >>>= 7;
        } while (rest != 0);
    }

    /** Appends a record. */
    public void write(JsonNode json) {
        if (json.isObject()) {
            write(Tag.OBJECT);
            write(json.size());
            for (Map.Entry<String, JsonNode> field : json.properties()) {
                write(field.getKey());
                write(field.getValue());
            }
        } else if (json.isArray()) {
            write(Tag.ARRAY);
            write(json.size());
            json.forEach(this::write);
        } else if (json.isInt() || json.isLong()) {
            write(json.isInt() ? Tag.INT : Tag.LONG);
            write(json.longValue());
        } else if (json instanceof BareWord word ? word.cutFrom() == null : json.isString()) {
            write(json instanceof BareWord ? Tag.BARE_WORD : Tag.TEXT);
            write(json.stringValue());
        } else {
            write(Tag.OTHER);
            write(others.size());
            others.add(json);
        }
    }

    private void write(Tag tag) {
        write(TAGS.indexOf(tag));
    }

    /** Writes an odd number for a word of the dictionary, or else twice the length and the characters. */
    private void write(String text) {
        Integer number = dictionary.numbers.get(text);
        if (number == null && dictionary.numbers.size() < MOST_WORDS && text.length() <= LONGEST_WORD) {
            number = dictionary.numbers.size();
            dictionary.numbers.put(text, number);
            dictionary.words[number] = text;
        }
        write(number != null ? 2L * number + 1 : 2L * text.length());
        for (int i = 0; number == null && i < text.length(); i++) {
            write(text.charAt(i));
        }
    }

    /** Reads what was written, in the same order. */
    public final class Cursor {
        private int at;

        /** Returns whether anything is left. */
        public boolean hasMore() {
            return at < size;
        }

        /** Reads a number. */
        public long number() {
            long number = 0;
            int shift = 0;
            do {
                number |= (bytes[at] & 0x7fL) << shift;
                shift += 7;
            } while (bytes[at++] < 0);
            return number;
        }

        /** Reads a record. */
        public JsonNode record() {
            return switch (TAGS.get((int) number())) {
                case OBJECT -> {
                    ObjectNode object = JsonTrees.NODES.objectNode();
                    for (long left = number(); left > 0; left--) {
                        object.set(text(), record());
                    }
                    yield object;
                }
                case ARRAY -> {
                    ArrayNode array = JsonTrees.NODES.arrayNode();
                    for (long left = number(); left > 0; left--) {
                        array.add(record());
                    }
                    yield array;
                }
                case TEXT -> new StringNode(text());
                case BARE_WORD -> new BareWord(text());
                case INT -> JsonTrees.NODES.numberNode((int) number());
                case LONG -> JsonTrees.NODES.numberNode(number());
                case OTHER -> others.get((int) number());
            };
        }

        private String text() {
            int code = (int) number();
            if (code % 2 == 1) {
                return dictionary.words[code / 2];
            }
            char[] text = new char[code / 2];
            for (int i = 0; i < text.length; i++) {
                text[i] = (char) number();
            }
            return new String(text);
        }
    }
}
