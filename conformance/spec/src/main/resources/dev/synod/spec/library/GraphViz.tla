------------------------------ MODULE GraphViz ------------------------------

\* Stands for a value that the tools compute from the operator's name and arguments.
LOCAL Unspecified(call) == (CHOOSE answer : answer.call = call).value

\* A graph of module Graphs in the DOT language. It has no definition in TLA+.
DotDiGraph(G, NodeLabel(_), EdgeLabel(_)) == Unspecified(<<"DotDiGraph", G, NodeLabel(G), EdgeLabel(G)>>)
=============================================================================
