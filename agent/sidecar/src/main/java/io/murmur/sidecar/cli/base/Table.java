package io.murmur.sidecar.cli.base;

import io.murmur.config.text.ControlCharacters;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A text table with a header row and aligned columns. */
public final class Table {
    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        rows.add(List.of(headings));
    }

    public Table row(String... cells) {
        // Escape before measuring, so that the columns line up.
        rows.add(Stream.of(cells).map(ControlCharacters::escape).toList());
        return this;
    }

    public void print(PrintWriter out) {
        int columns = rows.getFirst().size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                line.append(row.get(i));
                line.repeat(' ', i < columns - 1 ? widths[i] - row.get(i).length() + 2 : 0);
            }
            out.println(line.toString().stripTrailing());
        }
    }
}
