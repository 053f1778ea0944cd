package io.murmur.sidecar.manual;

import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands of one part of a page, in their order. They are the lines that are indented by four spaces.
 *
 * @param title the heading above them
 */
record Listing(String title, List<Command> commands) {
    /** The line before commands that are for another machine. */
    private static final String ELSEWHERE = "<!-- elsewhere -->";

    /**
     * A command for a shell.
     *
     * @param elsewhere whether it is for another machine
     */
    record Command(String line, boolean elsewhere) {
        /** Whether it runs until it is asked to stop. */
        boolean lasts() {
            return line.startsWith("./murmur agent") && !line.contains("-config");
        }

        boolean startsDevSwarm() {
            return line.matches("\\./murmur dev( .*)?");
        }
    }

    /** The parts of a page that have commands. */
    static List<Listing> of(String page) throws IOException {
        List<Listing> parts = new ArrayList<>();
        Listing part = new Listing("", new ArrayList<>());
        boolean elsewhere = false;
        String text = Files.readString(Page.root().resolve(page)).replaceAll("(?ms)^```.*?^```", "");
        for (String line : text.lines().toList()) {
            if (line.startsWith("#")) {
                part = new Listing(line.replaceFirst("#+ ", ""), new ArrayList<>());
                parts.add(part);
            } else if (line.startsWith("    ")) {
                part.commands.add(new Command(line.strip(), elsewhere));
            } else if (!line.isBlank()) {
                elsewhere = line.equals(ELSEWHERE);
            }
        }
        parts.removeIf(one -> one.commands.isEmpty());
        return parts;
    }
}
