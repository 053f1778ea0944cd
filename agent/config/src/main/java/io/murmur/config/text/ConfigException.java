package io.murmur.config.text;

import java.util.List;
import java.util.stream.Collectors;

/** Reports all problems in a configuration, one per line. */
public final class ConfigException extends Exception {
    private final transient List<ConfigProblem> problems;

    ConfigException(ConfigProblem problem) {
        this(List.of(problem));
    }

    public ConfigException(List<ConfigProblem> problems) {
        super(problems.stream().map(ConfigProblem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    public List<ConfigProblem> problems() {
        return problems;
    }
}
