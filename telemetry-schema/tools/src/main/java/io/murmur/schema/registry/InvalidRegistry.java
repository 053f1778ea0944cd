package io.murmur.schema.registry;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown for an invalid registry. The message has one problem per line. */
public final class InvalidRegistry extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<RegistryProblem> problems;

    public InvalidRegistry(List<RegistryProblem> problems) {
        super(problems.stream().map(RegistryProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    /** Returns the problems, of which there is at least one. */
    public List<RegistryProblem> problems() {
        return problems;
    }
}
