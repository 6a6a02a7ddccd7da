--------------------------------- MODULE SVG --------------------------------
(* SVG elements as records, for pictures of states. attrs is a record of further attributes, all strings. *)
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC

\* Stands for a value that the tools compute from the operator's name and arguments.
LOCAL Unspecified(call) == (CHOOSE answer : answer.call = call).value

SVGElem(tag, attrs, nested, text) == [name |-> tag, attrs |-> attrs, children |-> nested, innerText |-> text]
LOCAL Numerals(numbers) == [key \in DOMAIN numbers |-> ToString(numbers[key])]
\* Unlike own @@ more, this has its keys in TLC's order of strings, which is then that of the attributes in the markup.
LOCAL With(own, more) == [key \in DOMAIN own \cup DOMAIN more |-> (own @@ more)[key]]

Line(x1, y1, x2, y2, attrs) == SVGElem("line", With(Numerals([x1 |-> x1, y1 |-> y1, x2 |-> x2, y2 |-> y2]), attrs), <<>>, "")
Circle(cx, cy, r, attrs) == SVGElem("circle", With(Numerals([cx |-> cx, cy |-> cy, r |-> r]), attrs), <<>>, "")
Rect(x, y, w, h, attrs) == SVGElem("rect", With(Numerals([x |-> x, y |-> y, width |-> w, height |-> h]), attrs), <<>>, "")
Text(x, y, text, attrs) == SVGElem("text", With(Numerals([x |-> x, y |-> y]), attrs), <<>>, text)
Image(x, y, w, h, link, attrs) ==
  SVGElem("image", With(("xlink:href" :> link) @@ Numerals([x |-> x, y |-> y, width |-> w, height |-> h]), attrs), <<>>, "")
Group(nested, attrs) == SVGElem("g", attrs, nested, "")
Svg(nested, attrs) == SVGElem("svg", attrs, nested, "")
\* A whole document around one element, with a view box.
SVGDoc(element, x, y, w, h, attrs) ==
  LET box == ToString(x) \o " " \o ToString(y) \o " " \o ToString(w) \o " " \o ToString(h)
      own == ("xmlns:xlink" :> "http://www.w3.org/1999/xlink") @@ ("xmlns" :> "http://www.w3.org/2000/svg") @@ ("viewBox" :> box)
  IN  Svg(<<element>>, With(own, attrs))

\* The point at 1/parts of the way from p to q, rounded towards 0.
PointOnLine(p, q, parts) ==
  LET Magnitude(k) == IF k < 0 THEN -k ELSE k
      Between(a, b) == LET top == a * parts + (b - a)
                           whole == Magnitude(top) \div Magnitude(parts)
                       IN  IF (top < 0) = (parts < 0) THEN whole ELSE -whole
  IN  [x |-> Between(p.x, q.x), y |-> Between(p.y, q.y)]

\* These three have no definition in TLA+: an element's markup, the position [x, y] of node k of count on a circle,
\* and a position for each node of a graph.
SVGElemToString(element) == Unspecified(<<"SVGElemToString", element>>)
NodeOfRingNetwork(cx, cy, r, k, count) == Unspecified(<<"NodeOfRingNetwork", cx, cy, r, k, count>>)
NodesOfDirectedMultiGraph(nodes, edges, options) == Unspecified(<<"NodesOfDirectedMultiGraph", nodes, edges, options>>)

\* Writes an element to the file prefix007.svg, for frame 7.
SVGSerialize(element, prefix, frame) ==
  LET Files == INSTANCE IOUtils
  IN  Files!Serialize(SVGElemToString(element), prefix \o Files!zeroPadN(frame, 3) \o ".svg",
                      [format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<"CREATE", "TRUNCATE_EXISTING", "WRITE">>])
=============================================================================
