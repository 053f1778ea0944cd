package io.murmur.config;

import static io.murmur.config.text.YamlReader.childPath;

import io.murmur.config.text.CallerLocale;
import io.murmur.config.text.ClosestWord;
import io.murmur.config.text.ConfigException;
import io.murmur.config.text.LookalikeSpaces;
import io.murmur.config.text.TextFile;
import io.murmur.config.text.Yaml;
import io.murmur.config.text.Yaml.Mark;
import io.murmur.config.text.Yaml.Scalar;
import io.murmur.config.text.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads configurations: the defaults, then a file, then the environment. */
public final class ConfigReader {
    /** The prefix of environment variables that are settings. */
    public static final String PREFIX = "MURMUR_";

    /** Variables of the launcher and of the command line. */
    private static final List<String> OTHERS = List.of(
            "MURMUR_JAVA_OPTS", "MURMUR_API", "MURMUR_TOKEN", "MURMUR_CA", "MURMUR_LOCK_TOKEN", CallerLocale.SAVED);

    /**
     * Matches variables that Kubernetes sets for every Service, and Docker for a linked container. If one is called {@code
     * murmur}, its variables have the same prefix as ours.
     */
    private static final Pattern SERVICE = Pattern.compile(
            "MURMUR_(\\w+_)?(SERVICE_HOST|SERVICE_PORT(_\\w+)?|PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

    private final Binder binder = new Binder();
    private final Map<String, Setting> options;
    private final Map<String, String> environment;

    private ConfigReader(Map<String, Setting> options, Map<String, String> environment) {
        this.options = options;
        this.environment = environment;
    }

    /** Returns the shipped {@code murmur.yaml}, which documents every setting. */
    public static String documented() {
        try (InputStream in = ConfigReader.class.getResourceAsStream("/io/murmur/config/murmur.yaml")) {
            if (in == null) {
                throw new IllegalStateException("murmur.yaml is part of this module");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException("resources can be read", e);
        }
    }

    /** Reads a file and the environment. */
    public static Config read(Path file, Map<String, String> environment) throws ConfigException {
        return read(file, Map.of(), environment);
    }

    /** Reads the same and options, which win over both. They are named by the paths of their settings. */
    public static Config read(Path file, Map<String, Setting> options, Map<String, String> environment)
            throws ConfigException {
        return read(file.toString(), TextFile.read(file), options, environment);
    }

    /** Reads a document and the environment. Problems call the document {@code name}. */
    public static Config read(String name, String document, Map<String, String> environment) throws ConfigException {
        return read(name, document, Map.of(), environment);
    }

    /** Reads the same and options, which win over both. They are named by the paths of their settings. */
    public static Config read(
            String name, String document, Map<String, Setting> options, Map<String, String> environment)
            throws ConfigException {
        try {
            return new ConfigReader(options, environment).bind(new YamlReader(name).read(document));
        } catch (ConfigException e) {
            throw new ConfigException(LookalikeSpaces.explain(name, document, e.problems()));
        }
    }

    private Config bind(Yaml document) throws ConfigException {
        Config config = override(binder.bind(Config.DEFAULT, document, ""), "");
        if (!binder.problems().isEmpty()) {
            throw new ConfigException(binder.problems());
        }
        return config;
    }

    /** Returns the variable of a setting: {@code gossip.newsInterval} has {@code MURMUR_GOSSIP_NEWS_INTERVAL}. */
    public static String variable(String path) {
        String words = path.replace('.', '_').replaceAll("([a-z])([A-Z])", "$1_$2");
        return PREFIX + words.toUpperCase(Locale.ROOT);
    }

    /** Returns the paths of all settings. */
    public static List<String> settings() {
        List<String> paths = new ArrayList<>();
        paths(Config.DEFAULT, "", paths);
        return paths;
    }

    /** Returns variables with our prefix that are no setting, each with the name that was probably meant. */
    public static Map<String, String> unused(Map<String, String> environment) {
        List<String> variables = settings().stream().map(ConfigReader::variable).toList();
        Map<String, String> unused = new TreeMap<>();
        environment.forEach((name, value) -> {
            if (name.startsWith(PREFIX)
                    && !OTHERS.contains(name)
                    && !variables.contains(name)
                    && !ofService(name, value)) {
                unused.put(name, ClosestWord.unknown(name, variables, "`murmur agent --print-config` has every knob"));
            }
        });
        return unused;
    }

    private static boolean ofService(String name, String value) {
        return SERVICE.matcher(name).matches() || (name.endsWith("_PORT") && value.matches("(tcp|udp|sctp)://.*"));
    }

    /** Collects the paths of all settings below a record. */
    static void paths(Record record, String path, List<String> into) {
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            String below = childPath(path, component.getName());
            if (Records.get(component, record) instanceof Record section && !Scalars.known(component.getType())) {
                paths(section, below, into);
            } else {
                into.add(below);
            }
        }
    }

    private <R extends Record> R override(R record, String path) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        String last = "";
        for (int i = 0; i < components.length; i++) {
            Object value = Records.get(components[i], record);
            String below = childPath(path, components[i].getName());
            Setting said = said(below);
            if (value instanceof Record section && !Scalars.known(components[i].getType())) {
                values[i] = override(section, below);
            } else {
                values[i] = said == null ? value : parse(components[i].getType(), value, said, below);
                last = said == null ? last : said.by();
            }
        }
        try {
            return Records.with(record, values);
        } catch (InvocationTargetException e) {
            Throwable cause = e.getCause();
            String message = cause == null ? "refused" : String.valueOf(cause.getMessage());
            return binder.refuse(record, new Mark(last, 0, 0), path, message);
        }
    }

    private @Nullable Setting said(String path) {
        String variable = variable(path);
        String text = environment.get(variable);
        return options.containsKey(path) ? options.get(path) : text == null ? null : new Setting(variable, text);
    }

    private Object parse(Class<?> type, Object standard, Setting said, String path) {
        Mark at = new Mark(said.by(), 0, 0);
        if (type != List.class) {
            return binder.scalar(type, standard, new Scalar(said.text(), at), path);
        }
        if (RecordLists.item(path) != null) {
            return binder.refuse(standard, at, path, "this list can only be set in a file");
        }
        Class<?> item = path.equals("agent.join") ? HostPort.class : String.class;
        int before = binder.problems().size();
        List<Object> items = Arrays.stream(said.text().split(",", -1))
                .filter(part -> !part.isBlank())
                .map(part -> binder.scalar(item, part, new Scalar(part.strip(), at), path))
                .toList();
        return binder.problems().size() > before ? standard : items;
    }
}
