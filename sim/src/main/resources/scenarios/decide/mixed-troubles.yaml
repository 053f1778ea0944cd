# Each seed draws about four kinds of trouble, at times that overlap.
troubles: all
