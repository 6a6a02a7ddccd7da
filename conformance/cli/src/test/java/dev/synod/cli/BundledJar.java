package dev.synod.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** A library's jar in a local Maven repository. */
record BundledJar(Path repository, String group, String artifact, String version) {
    private static final Pattern LEGAL = Pattern.compile("(?i)(?!.*(\\.class|/)$).*(licen[cs]e|notice|copying).*");

    static BundledJar of(Path repository, Path jar) {
        Path path = repository.relativize(jar);
        int names = path.getNameCount();
        return new BundledJar(repository, path.subpath(0, names - 3).toString().replaceAll("[/\\\\]", "."),
                path.getName(names - 3).toString(), path.getName(names - 2).toString());
    }

    private Path file(String extension) {
        return repository.resolve(group.replace('.', '/')).resolve(artifact).resolve(version).resolve(artifact + "-" + version + extension);
    }

    /** Returns the licence and notice files in the jar, by their names. */
    Map<String, String> legalFiles() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipFile jar = new ZipFile(file(".jar").toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (LEGAL.matcher(entry.getName()).matches()) {
                    files.put(entry.getName(), new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return files;
    }

    /** Returns the names of the licences that the POM declares or inherits. */
    String declaredLicences() throws IOException {
        Element pom = parse(file(".pom"));
        List<String> names = children(pom, "licenses").stream().flatMap(all -> children(all, "license").stream())
                .map(licence -> text(licence, "name")).toList();
        List<Element> parent = children(pom, "parent");
        if (!names.isEmpty() || parent.isEmpty()) {
            return String.join("; ", names);
        }
        return of(repository, parent.get(0)).declaredLicences();
    }

    /** Returns the artifact that an element of a POM names. */
    static BundledJar of(Path repository, Element coordinates) {
        return new BundledJar(repository, text(coordinates, "groupId"), text(coordinates, "artifactId"), text(coordinates, "version"));
    }

    static Element parse(Path pom) throws IOException {
        try (var in = Files.newInputStream(pom)) {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(in).getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(pom + ": " + e.getMessage(), e);
        }
    }

    private static String text(Element parent, String name) {
        return children(parent, name).get(0).getTextContent().strip();
    }

    private static List<Element> children(Element parent, String name) {
        List<Element> children = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element element && element.getTagName().equals(name)) {
                children.add(element);
            }
        }
        return children;
    }

    @Override
    public String toString() {
        return group + ":" + artifact + ":" + version;
    }
}
