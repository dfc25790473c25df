package io.holdfast.manager.appliances;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of an OVF descriptor. Namespaces do not count, for programs differ in them. */
record Node(Element element) {
    private static final int DEEPEST = 100;

    /** Somebody else has written it: it declares no entities, and nothing outside it is read. */
    static Node parse(String file, byte[] descriptor) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute("jdk.xml.maxElementDepth", DEEPEST);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return new Node(builder.parse(new ByteArrayInputStream(descriptor)).getDocumentElement());
        } catch (ParserConfigurationException | SAXException | IOException unreadable) {
            throw ApplianceText.NO_XML.refusal(file, String.valueOf(unreadable.getMessage()));
        }
    }

    /** OVF 0.9 and oVirt tell a section's kind by its type. */
    boolean is(String kind) {
        String name = element.getLocalName();
        return name.equals(kind)
                || ((name.equals("Section") || name.equals("Content"))
                        && attribute("type").replaceFirst(".*:", "").equals(kind + "_Type"));
    }

    /** VMware's key with its value. */
    boolean isSetting() {
        return is("Config") || is("ExtraConfig");
    }

    List<Node> children() {
        List<Node> children = new ArrayList<>();
        for (var child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element found) {
                children.add(new Node(found));
            }
        }
        return children;
    }

    /** At any depth, in the order of the text. */
    List<Node> all(String... kinds) {
        List<Node> found = new ArrayList<>();
        collect(List.of(kinds), found);
        return found;
    }

    private void collect(List<String> kinds, List<Node> found) {
        for (Node child : children()) {
            if (kinds.stream().anyMatch(child::is)) {
                found.add(child);
            } else {
                child.collect(kinds, found);
            }
        }
    }

    Optional<Node> child(String kind) {
        return children().stream().filter(child -> child.is(kind)).findFirst();
    }

    String text() {
        return element.getTextContent().strip();
    }

    /** Of a child; empty: there is none. */
    String text(String kind) {
        return child(kind).map(Node::text).orElse("");
    }

    /** Empty: there is none. */
    String attribute(String name) {
        NamedNodeMap attributes = element.getAttributes();
        for (int index = 0; index < attributes.getLength(); index++) {
            if (name.equals(attributes.item(index).getLocalName())) {
                return attributes.item(index).getNodeValue().strip();
            }
        }
        return "";
    }
}
