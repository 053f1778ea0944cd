# Each seed draws about four kinds of trouble, at overlapping times.
troubles: all
