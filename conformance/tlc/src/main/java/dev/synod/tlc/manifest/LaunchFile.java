package dev.synod.tlc.manifest;

import dev.synod.tlc.UnusableInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** The settings in a {@code .launch} file of the TLA+ Toolbox. */
@NullMarked
final class LaunchFile {
    private final Path file;
    private final Map<String, List<String>> settings = new HashMap<>();

    LaunchFile(Path file) {
        this.file = file;
        NodeList all = root().getElementsByTagName("*");
        for (int i = 0; i < all.getLength(); i++) {
            Element element = (Element) all.item(i);
            Element keyed = element.hasAttribute("key") ? element : (Element) element.getParentNode();
            if (element.hasAttribute("value")) {
                settings.computeIfAbsent(keyed.getAttribute("key"), key -> new ArrayList<>()).add(element.getAttribute("value"));
            }
        }
    }

    private Element root() {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(file.toFile()).getDocumentElement();
        } catch (SAXException | ParserConfigurationException | IOException e) {
            throw unusable("XML that cannot be read: " + e.getMessage(), "a model that the Toolbox has saved");
        }
    }

    List<String> settings(String key) {
        return settings.getOrDefault(key, List.of());
    }

    String setting(String key) {
        return String.join("", settings(key));
    }

    /** Returns whether the model has a specification. Without one, the Toolbox checks only the assumptions. */
    boolean hasBehaviour() {
        return !setting("modelBehaviorSpecType").equals("0");
    }

    UnusableInputException unusable(String found, String expected) {
        return new UnusableInputException(file.toString(), found, expected,
                "correct the model in the Toolbox, or write a configuration (.cfg)");
    }
}
