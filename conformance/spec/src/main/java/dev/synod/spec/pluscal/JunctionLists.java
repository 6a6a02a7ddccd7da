package dev.synod.spec.pluscal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;

/** Reads the bulleted lists of conjuncts and disjuncts, in which indentation has a meaning. */
@NullMarked
final class JunctionLists {

    private static final Set<String> JUNCTIONS = Set.of("/\\", "\\/", "\\land", "\\lor");
    private static final Set<String> OPENING = Set.of("(", "[", "{", "<<", "IF", "THEN", "LET");
    private static final Set<String> CLOSING = Set.of(")", "]", "}", ">>", "THEN", "ELSE", "IN");
    private static final Set<String> ENDS_OF_OPERANDS = Set.of(")", "]", "}", ">>", "'", "@");
    private static final Set<String> KEYWORDS = Set.of("IF", "THEN", "ELSE", "IN", "CASE", "ENABLED", "await", "when", "assert", "if",
            "elsif", "while");

    private JunctionLists() {
    }

    /** Where a Boolean operator stands: inside how many lists, and whether it is a bullet of the innermost. */
    record Role(int depth, boolean bullet) {
    }

    private record OpenList(String junction, int column, int brackets) {
    }

    /** Returns the roles of the Boolean operators among some tokens. Those whose indices fail a test are passed over. */
    static List<Role> roles(AsciiText text, List<Token> tokens, IntPredicate counts) {
        List<Role> roles = new ArrayList<>();
        Deque<OpenList> open = new ArrayDeque<>();
        int brackets = 0;
        for (int at = 0; at < tokens.size(); at++) {
            String word = tokens.get(at).word();
            int from = tokens.get(at).span().from();
            brackets -= CLOSING.contains(word) ? 1 : 0;
            OpenList here = new OpenList(word, from - text.text.lastIndexOf('\n', from), brackets);
            open.removeIf(list -> !list.equals(here) && (list.column() >= here.column() || list.brackets() > here.brackets()));
            boolean junction = JUNCTIONS.contains(word);
            if ((junction || word.equals("\\equiv") || text.text.startsWith("=>", from)) && counts.test(at)) {
                if (junction && !here.equals(open.peek()) && (at == 0 || !endsOperand(tokens.get(at - 1)))) {
                    open.push(here);
                }
                roles.add(new Role(open.size(), here.equals(open.peek())));
            }
            brackets += OPENING.contains(word) ? 1 : 0;
        }
        return roles;
    }

    private static boolean endsOperand(Token token) {
        return token.isName() ? !KEYWORDS.contains(token.word()) : ENDS_OF_OPERANDS.contains(token.word()) || token.word().startsWith("\"");
    }
}
