-------------------------------- MODULE HTML --------------------------------
(* Strings of HTML, CSS and JavaScript, for pages that show a state. Nothing is escaped. *)
LOCAL INSTANCE Sequences
LOCAL INSTANCE SequencesExt

\* Empty strings at the start get no separator.
LOCAL Joined(parts, between) == FoldLeft(LAMBDA text, part : IF text = "" THEN part ELSE text \o between \o part, "", parts)
LOCAL Lines(parts) == Joined(parts, "\n")
LOCAL Pair(name, value) == " " \o name \o "=\"" \o value \o "\""
LOCAL Element(tag, pairs, inside) == Lines(<<"<" \o tag \o pairs \o ">">> \o inside \o <<"</" \o tag \o ">">>)
LOCAL Classes(first, more) == Pair("class", first \o " " \o Joined(more, " "))

\* Each pair is a placeholder and what replaces its first occurrence.
HTMLFill(template, pairs) == FoldLeft(LAMBDA text, pair : ReplaceFirstSubSeq(pair[2], pair[1], text), template, pairs)

HTMLAttribute(property, value) == property \o ": " \o value \o ";"
HTMLClass(selector, rules) == Lines(<<selector \o " {", Lines(rules), "}">>)
HTMLSize(w, h) == HTMLAttribute("width", w) \o " " \o HTMLAttribute("height", h)
HTMLFlexCenterAttributes == "display: flex;\nalign-items: center;\njustify-content: center;"
HTMLDefaultStyle ==
  ".default_grid {\ndisplay: grid;\n}\n.default_box {\nborder: 1px solid black;\n}\n.default_circle {\nborder-radius: 50%;\n}"
HTMLStyleSheet(styles) == Element("style", Pair("type", "text/css"), <<HTMLDefaultStyle, Lines(styles)>>)

HTMLNewLine == "<br>"
HTMLLink(address, relation) == "<link" \o Pair("href", address) \o Pair("rel", relation) \o "/>"
HTMLScriptFile(address) == "<script" \o Pair("src", address) \o "></script>"
HTMLScript(statements) == Element("script", "", <<Lines(statements)>>)
HTMLHeader(caption, links, styles) ==
  Element("head", "", <<"<meta charset=\"UTF-8\">", "<title>" \o caption \o "</title>", Lines(links), HTMLStyleSheet(styles)>>)
HTMLBody(content) == Element("body", "", <<content>>)
HTMLDocument(head, content, scripts) == "<!DOCTYPE html>\n" \o Element("html", "", <<head, content, Lines(scripts)>>)

HTMLText(name, content) == Element("span", Pair("id", name), <<content>>)
HTMLFrame(name, parts) == Element("div", Pair("id", name), <<Lines(parts)>>)
HTMLGridContainer(name, classes, parts) == Element("div", Pair("id", name) \o Classes("default_grid", classes), <<Lines(parts)>>)
HTMLBox(name, classes, style, parts) ==
  Element("div", Pair("id", name) \o Classes("default_box", classes) \o Pair("style", style), <<Lines(parts)>>)
HTMLCircle(name, classes, style, parts) == HTMLBox(name, <<"default_circle">> \o classes, style, parts)
HTMLSVG(name, view, style, drawing) == Element("svg", Pair("id", name) \o Pair("viewBox", view) \o Pair("style", style), <<drawing>>)

\* Arrows between two elements need the script LeaderLine.
LOCAL Lookup(name) == "document.getElementById(\"" \o name \o "\")"
HTMLJSLineElems(start, end) == Lookup(start) \o ", " \o Lookup(end)
LOCAL Arrow(start, end, options) == "new LeaderLine(" \o HTMLJSLineElems(start, end) \o ", " \o options \o ")"
LOCAL Pen(colour, width) == "color: '" \o colour \o "', size: " \o width
HTMLJSLine(start, end, colour, width) == Arrow(start, end, "{" \o Pen(colour, width) \o "}")
HTMLJSLineDash(start, end, colour, width) == Arrow(start, end, " {" \o Pen(colour, width) \o ", dash: true}")

HTMLJSNavigationKey(letter, address) == "if(key == '" \o letter \o "'){\nwindow.location.replace(\"" \o address \o "\");\n}"
HTMLJSKeyListener(handlers) == "window.onkeyup = function(event) {\nlet key = event.key.toUpperCase();\n" \o Lines(handlers) \o "\n}"
=============================================================================
