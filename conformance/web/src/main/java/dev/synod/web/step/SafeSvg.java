package dev.synod.web.step;

import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Reads SVG markup into a tree that can only draw. Elements and attributes come from fixed lists, and references stay within the picture.
 * The page builds its elements from this tree and never parses the markup.
 */
@NullMarked
final class SafeSvg {
    /** Keeps the picture's identifiers apart from those of the page. */
    private static final String ID = "picture-";
    private static final int LONGEST = 2_000_000;
    private static final int DEEPEST = 100;
    private static final Set<String> ELEMENTS = words("""
            svg g defs symbol use marker clipPath mask pattern linearGradient radialGradient stop title desc
            rect circle ellipse line polyline polygon path text tspan textPath image""");
    private static final Set<String> ATTRIBUTES = words("""
            x y x1 y1 x2 y2 cx cy r rx ry fx fy dx dy d points width height rotate transform transform-origin viewBox preserveAspectRatio
            fill fill-opacity fill-rule stroke stroke-width stroke-opacity stroke-dasharray stroke-dashoffset stroke-linecap stroke-linejoin
            stroke-miterlimit paint-order vector-effect opacity color display visibility clip-path clip-rule mask
            font-family font-size font-style font-weight letter-spacing text-anchor text-decoration dominant-baseline alignment-baseline
            baseline-shift textLength lengthAdjust startOffset marker-start marker-mid marker-end markerWidth markerHeight markerUnits
            refX refY orient offset stop-color stop-opacity gradientUnits gradientTransform patternUnits patternTransform""");
    /** These draw nothing in a browser either, so their loss is not reported. */
    private static final Set<String> WITHOUT_EFFECT = words("xmlns xlink version class font");
    private static final Pattern LOCAL_URL = Pattern.compile("url\\(['\"]?#([\\w.-]+)['\"]?\\)");
    private static final Pattern FUNCTION = Pattern.compile("\\b(?:rgba?|hsla?|translate|scale|rotate|skew[XY]|matrix)\\s*\\(");
    private static final Pattern BITMAP = Pattern.compile("data:image/(?:png|jpeg|gif|webp);base64,[\\w+/=]*");

    private final Set<String> leftOut = new TreeSet<>();

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+"));
    }

    /** Returns the elements and attributes that were not taken over. */
    Set<String> leftOut() {
        return leftOut;
    }

    /** Returns a group with the elements of some markup, or throws a {@link StepException}. */
    ObjectNode read(String markup) {
        if (markup.length() > LONGEST) {
            throw new StepException("It has more than " + LONGEST + " characters.");
        }
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        try {
            String content = markup.replaceFirst("^\\s*<\\?xml[^>]*>", "");
            XMLStreamReader reader = factory.createXMLStreamReader(new StringReader("<g>" + content + "</g>"));
            reader.nextTag();
            ObjectNode group = element(reader, 0);
            // Fails if the markup has closed the group itself.
            reader.next();
            return group;
        } catch (XMLStreamException e) {
            throw new StepException("It is not well-formed SVG: " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        }
    }

    private ObjectNode element(XMLStreamReader reader, int depth) throws XMLStreamException {
        if (depth > DEEPEST) {
            throw new StepException("Its elements are nested more than " + DEEPEST + " deep.");
        }
        ObjectNode element = JsonNodeFactory.instance.objectNode().put("name", reader.getLocalName());
        ObjectNode attributes = element.putObject("attributes");
        attributes(reader).forEach((name, value) -> add(attributes, name, value.strip()));
        ArrayNode children = element.putArray("children");
        while (reader.next() != XMLStreamConstants.END_ELEMENT) {
            if (reader.isCharacters()) {
                children.add(reader.getText());
            } else if (reader.isStartElement()) {
                String name = reader.getLocalName();
                ObjectNode child = element(reader, depth + 1);
                if (ELEMENTS.contains(name)) {
                    children.add(child);
                } else {
                    leftOut.add("<" + name + ">");
                }
            }
        }
        return element;
    }

    /** Returns the attributes without their prefixes, and the declarations of {@code style} as attributes too. */
    private static Map<String, String> attributes(XMLStreamReader reader) {
        Map<String, String> all = new LinkedHashMap<>();
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            all.put(reader.getAttributeLocalName(i).replaceFirst(".*:", ""), reader.getAttributeValue(i));
        }
        for (String declaration : Objects.requireNonNullElse(all.remove("style"), "").split(";")) {
            String[] parts = declaration.split(":", 2);
            if (parts.length == 2) {
                all.put(parts[0].strip(), parts[1]);
            }
        }
        return all;
    }

    private void add(ObjectNode attributes, String name, String value) {
        Matcher local = LOCAL_URL.matcher(value);
        if (name.equals("id")) {
            attributes.put(name, ID + value);
        } else if (name.equals("href") && value.startsWith("#")) {
            attributes.put(name, "#" + ID + value.substring(1));
        } else if (name.equals("href") && BITMAP.matcher(value).matches()) {
            attributes.put(name, value);
        } else if (ATTRIBUTES.contains(name) && local.matches()) {
            attributes.put(name, "url(#" + ID + local.group(1) + ")");
        } else if (ATTRIBUTES.contains(name) && !FUNCTION.matcher(value).replaceAll("").contains("(")) {
            attributes.put(name, value);
        } else if (!WITHOUT_EFFECT.contains(name)) {
            leftOut.add(name);
        }
    }
}
