package dev.synod.spec.index;

import dev.synod.spec.source.CodeText;
import dev.synod.spec.source.ModuleText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The tokens of a text that need not parse. A bracket or LET without a partner does not disturb the others. */
@NullMarked
public final class Tokens {
    private static final Pattern HEADER = Pattern.compile("(?<!-)-{4,}+[ \\t]*MODULE\\b");
    private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?|-{4,}|={4,}|==|<(?:\\d+|[*+])>(?!>)\\w*|<<|>>"
            + "|(?<=[\\]>⟩])_|[WS]F_|\\w+|/\\\\|\\\\/|\\\\[a-zA-Z]+|\\([-+./]\\)|<=>|\\|->|->|<-|:>|<:|::?=|[<>/|]=|=[<>|]|\\|-|-\\||~>"
            + "|\\^[+*#]|-\\.|([-+*/^|&%$#@?!.:])\\1{0,2}|\\S");
    private static final Map<String, String> OPENERS = Map.of(")", "(", "]", "[", "}", "{", ">>", "<<", "IN", "LET");
    static final String[] POSTFIX = {"^+", "^*", "^#"};
    public static final Set<String> KEYWORDS = Set.of("""
            ACTION ASSUME ASSUMPTION AXIOM BOOLEAN BY CASE CHOOSE CONSTANT CONSTANTS COROLLARY DEF DEFINE DEFS DOMAIN ELSE ENABLED EXCEPT
            EXTENDS FALSE HAVE HIDE IF IN INSTANCE LAMBDA LEMMA LET LOCAL MODULE NEW OBVIOUS OMITTED ONLY OTHER PICK PROOF PROPOSITION
            PROVE QED RECURSIVE SF_ STATE STRING SUBSET SUFFICES TAKE TEMPORAL THEN THEOREM TRUE UNCHANGED UNION USE VARIABLE VARIABLES
            WF_ WITH WITNESS""".split("\\s+"));

    private record Token(String text, int start, int end, boolean startsLine, boolean isName) { }

    private final List<Token> all = new ArrayList<>();
    private final Map<Integer, Integer> partners = new HashMap<>();
    private final int length;

    Tokens(String text) {
        length = text.length();
        Matcher header = HEADER.matcher(text);
        int from = header.find() ? header.start() : 0;
        String code = " ".repeat(from) + CodeText.withoutComments(text.substring(from).replace('\r', '\n'));
        int depth = 0;
        boolean outside = false;
        Matcher found = TOKEN.matcher(code);
        for (int start = skipBlanks(code, 0), end; start < length; start = skipBlanks(code, end)) {
            end = tokenEnd(code, start, found);
            String written = code.substring(start, end);
            String word = written.charAt(0) > '~' ? ModuleText.inAscii(written).strip() : written;
            if (word.startsWith("----") && header.region(start, length).lookingAt()) {
                depth++;
                outside = false;
            }
            if (!outside) {
                all.add(new Token(word.equals("-") && !endsOperand(size() - 1) ? "-." : word, start, end,
                        code.lastIndexOf('\n', start) >= end(size() - 1), isIdentifier(word)));
                outside = word.startsWith("====") && --depth <= 0;
            }
        }
        OPENERS.forEach(this::pair);
    }

    /** Every check reads the tokens of all its modules, so words and brackets, which are most of them, bypass the pattern. */
    private static int tokenEnd(String code, int start, Matcher pattern) {
        char first = code.charAt(start);
        if (",[]{})'".indexOf(first) >= 0) {
            return start + 1;
        } else if (first == '_' || !isWordCharacter(first) || code.startsWith("WF_", start) || code.startsWith("SF_", start)) {
            return pattern.find(start) ? pattern.end() : code.length();
        }
        int end = start + 1;
        while (end < code.length() && isWordCharacter(code.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isWordCharacter(char character) {
        return character <= 'z' && (character == '_' || Character.isLetterOrDigit(character));
    }

    private static boolean isIdentifier(String word) {
        boolean hasLetter = false;
        for (int at = 0; at < word.length(); at++) {
            if (!isWordCharacter(word.charAt(at))) {
                return false;
            }
            hasLetter |= Character.isLetter(word.charAt(at));
        }
        return hasLetter && !KEYWORDS.contains(word);
    }

    /** After anything else, a minus is the prefix operator. */
    private boolean endsOperand(int i) {
        return isName(i) || is(i, POSTFIX) || is(i, ")", "]", "}", ">>", "'", "@", "_") || text(i).matches("[\\d\"].*");
    }

    /** Most of a module is blank without its comments, and the pattern is slow to fail. */
    private static int skipBlanks(String code, int from) {
        int at = from;
        while (at < code.length() && code.charAt(at) <= ' ') {
            at++;
        }
        return at;
    }

    private void pair(String closer, String opener) {
        Deque<Integer> open = new ArrayDeque<>();
        for (int i = 0; i < size(); i++) {
            if (text(i).equals(opener)) {
                open.push(i);
            } else if (text(i).equals(closer) && !open.isEmpty()) {
                partners.put(i, open.getFirst());
                partners.put(open.pop(), i);
            }
        }
    }

    public int size() {
        return all.size();
    }

    /** Returns a token in ASCII; the empty string beyond either end. */
    public String text(int i) {
        return i < 0 || i >= size() ? "" : all.get(i).text();
    }

    public int start(int i) {
        return i >= size() ? length : all.get(i).start();
    }

    public int end(int i) {
        return i < 0 ? 0 : i >= size() ? length : all.get(i).end();
    }

    public boolean is(int i, String... texts) {
        String token = text(i);
        for (String text : texts) {
            if (token.equals(text)) {
                return true;
            }
        }
        return false;
    }

    public boolean isName(int i) {
        return i >= 0 && i < size() && all.get(i).isName();
    }

    public boolean isLabel(int i) {
        return text(i).startsWith("<") && text(i).indexOf('>') > 1 && !is(i, "<=>");
    }

    public boolean startsLine(int i) {
        return i >= 0 && i < size() && all.get(i).startsLine();
    }

    /** Returns the matching bracket, or else the token itself. */
    public int partner(int i) {
        return partners.getOrDefault(i, i);
    }

    /** Returns the next token, skipping all that this one opens. */
    public int after(int i) {
        return Math.max(i, partner(i)) + 1;
    }

    /** Returns the last token that starts at or before an offset, preferring a name that ends there; -1 if there is none. */
    public int at(int offset) {
        int i = size() - 1;
        while (i >= 0 && start(i) > offset) {
            i--;
        }
        return !isName(i) && !is(i, POSTFIX) && end(i - 1) == offset && (isName(i - 1) || isLabel(i - 1)) ? i - 1 : i;
    }
}
