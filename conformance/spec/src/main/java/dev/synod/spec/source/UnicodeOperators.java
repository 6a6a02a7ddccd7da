package dev.synod.spec.source;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Spells Unicode operators in ASCII. Lines keep their numbers. Bulleted lists depend on columns, so blanks are inserted until the
 * bullets and the first tokens of all lines are in the same order from left to right as before.
 */
@NullMarked
final class UnicodeOperators {
    private static final int TAB = 8;
    private static final Map<Character, String> ASCII = Arrays.stream("""
            ℕNat ℤInt ℝReal ∃\\E ∀\\A ∷:: ≜== ⟨<< ⟩>> →-> ←<- ↦|-> ⁺^+ ¬~ □[] ◇<> ∧/\\ ∨\\/ ∈\\in ∉\\notin ≈\\approx ≔:= ≍\\asymp
            ◯\\bigcirc ⩴::= ●\\bullet ∩\\cap ⋅\\cdot ∘\\o ≅\\cong ∪\\cup ÷\\div ≐\\doteq ‥.. …... ≡\\equiv ‼!! ≥>= ≫\\gg ⇔<=> ⇒=> ⫤=|
            ↝~> ⇝~> ≤<= ≪\\ll ⊣-| ≠# ⊙\\odot ⊖\\ominus ⊕\\oplus ⊘\\oslash ⊗\\otimes ⇸-+-> ≺\\prec ⪯\\preceq ∝\\propto ⁇?? ⊨|= ⊢|-
            ∼\\sim ≃\\simeq ⊓\\sqcap ⊔\\sqcup ⊏\\sqsubset ⊑\\sqsubseteq ⊐\\sqsupset ⊒\\sqsupseteq ⋆\\star ⊂\\subset ⊆\\subseteq ≻\\succ
            ⪰\\succeq ⊃\\supset ⊇\\supseteq ×\\X ⊎\\uplus ‖|| ≀\\wr ⟹=> ⟺<=> ⟶-> ⟵<- ⟼|-> 〈<< 〉>> ⋄<>
            """.strip().split("\\s+")).collect(Collectors.toMap(entry -> entry.charAt(0), entry -> entry.substring(1)));

    /**
     * A part of a line, from a token whose column matters up to the next such token.
     *
     * @param column the column at which it was written, from 0
     */
    private record Piece(int column, StringBuilder text) {
    }

    private UnicodeOperators() {
    }

    /**
     * Returns the text of a module in ASCII, apart from its strings and comments.
     *
     * @param text the text
     * @param code the same text with blanks for comments and the contents of strings
     */
    static String toAscii(String text, String code) {
        if (code.chars().noneMatch(character -> ASCII.containsKey((char) character))) {
            return text;
        }
        List<String> result = new ArrayList<>();
        List<List<Piece>> block = new ArrayList<>();
        int start = 0;
        while (start <= text.length()) {
            int end = text.indexOf('\n', start) < 0 ? text.length() : text.indexOf('\n', start);
            // A token in the first column ends every list, unless it is a bullet.
            if (start < end && !Character.isWhitespace(code.charAt(start)) && !isBullet(code, start)) {
                result.addAll(aligned(block));
                block.clear();
            }
            block.add(pieces(text.substring(start, end), code.substring(start, end)));
            start = end + 1;
        }
        result.addAll(aligned(block));
        return String.join("\n", result);
    }

    /** Returns the ASCII spelling of an operator, and any other character as it is. */
    static String spelling(char character) {
        return ASCII.getOrDefault(character, String.valueOf(character));
    }

    private static boolean isBullet(String code, int at) {
        return code.charAt(at) == '∧' || code.charAt(at) == '∨' || code.startsWith("/\\", at) || code.startsWith("\\/", at);
    }

    private static List<Piece> pieces(String text, String code) {
        List<Piece> pieces = new ArrayList<>(List.of(new Piece(0, new StringBuilder())));
        int column = 0;
        int bulletEnd = 0;
        for (int at = 0; at < text.length(); at++) {
            char character = code.charAt(at);
            boolean bullet = at >= bulletEnd && isBullet(code, at);
            if (bullet || pieces.size() == 1 && !Character.isWhitespace(character)) {
                pieces.add(new Piece(column, new StringBuilder()));
                bulletEnd = bullet && character <= '~' ? at + 2 : at + 1;
            }
            StringBuilder piece = pieces.get(pieces.size() - 1).text();
            int width = text.charAt(at) == '\t' ? TAB - column % TAB : 1;
            String spelling = ASCII.get(character);
            if (spelling == null) {
                piece.append(Character.isWhitespace(character) && text.charAt(at) == '\t' ? " ".repeat(width) : text.charAt(at));
            } else {
                // Blanks keep the spelling from merging with its neighbors, except for the subscript of <<A>>_v.
                char following = at + 1 < code.length() ? code.charAt(at + 1) : ' ';
                piece.append(piece.isEmpty() || piece.charAt(piece.length() - 1) == ' ' ? "" : " ").append(spelling)
                        .append(Character.isWhitespace(following) || following == '_' && spelling.equals(">>") ? "" : " ");
            }
            column += width;
        }
        return pieces;
    }

    private static List<String> aligned(List<List<Piece>> lines) {
        List<StringBuilder> written = lines.stream().map(line -> new StringBuilder(line.get(0).text())).toList();
        Map<Integer, Map<Integer, Piece>> byColumn = new TreeMap<>();
        for (int line = 0; line < lines.size(); line++) {
            for (Piece piece : lines.get(line).subList(1, lines.get(line).size())) {
                byColumn.computeIfAbsent(piece.column(), column -> new TreeMap<>()).put(line, piece);
            }
        }
        int shift = 0;
        for (Map.Entry<Integer, Map<Integer, Piece>> column : byColumn.entrySet()) {
            for (int line : column.getValue().keySet()) {
                shift = Math.max(shift, written.get(line).length() - column.getKey());
            }
            int target = column.getKey() + shift;
            column.getValue().forEach((line, piece) ->
                    written.get(line).append(" ".repeat(target - written.get(line).length())).append(piece.text()));
        }
        return written.stream().map(StringBuilder::toString).toList();
    }
}
