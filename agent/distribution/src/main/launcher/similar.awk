# Prints the word of `commands` that the environment variable `typed` most likely means, if any is close.

# The number of letters to insert, delete, replace or swap.
function distance(a, b,    d, i, j, best) {
    for (i = 0; i <= length(a); i++) {
        for (j = 0; j <= length(b); j++) {
            best = i + j
            if (i && j) {
                best = min(d[i - 1, j - 1] + (substr(a, i, 1) != substr(b, j, 1)), min(d[i - 1, j], d[i, j - 1]) + 1)
            }
            if (i > 1 && j > 1 && substr(a, i - 1, 2) == (substr(b, j, 1) substr(b, j - 1, 1))) {
                best = min(best, d[i - 2, j - 2] + 1)
            }
            d[i, j] = best
        }
    }
    return best
}

function min(a, b) {
    return a < b ? a : b
}

BEGIN {
    typed = tolower(substr(ENVIRON["typed"], 1, 40))
    limit = length(typed) > 5 ? 3 : 2
    count = split(commands, names)
    for (n = 1; n <= count; n++) {
        edits = distance(typed, names[n])
        if (length(typed) > 2 && index(names[n], typed) == 1) {
            edits = min(edits, 0.5)
        }
        if (edits < limit) {
            limit = edits
            similar = names[n]
        }
    }
    print similar
}
