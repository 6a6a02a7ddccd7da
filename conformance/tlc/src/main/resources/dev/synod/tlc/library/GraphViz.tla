------------------------------ MODULE GraphViz ------------------------------
\* A graph of module Graphs in the DOT language. It has no definition in TLA+.
DotDiGraph(G, NodeLabel(_), EdgeLabel(_)) == CHOOSE text : text \in STRING
=============================================================================
