# The same as mixed-troubles, with voters in several groups of a tree.
troubles: all
observers: 14
groupMax: 8
