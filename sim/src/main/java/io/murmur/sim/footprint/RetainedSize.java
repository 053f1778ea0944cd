package io.murmur.sim.footprint;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Toolkit;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap that is reachable from one agent. Objects that simulated agents share count in full, because a
 * real agent has its own. The host does not count.
 *
 * <p>It assumes compact object headers and compressed references. The JDK's fields are closed to reflection, so its
 * collections and strings are estimated from their contents.
 */
final class RetainedSize {
    private static final int HEADER = 8;
    private static final int ARRAY_HEADER = 12;
    private static final int REFERENCE = 4;
    private static final int ALIGNMENT = 8;
    /** A collection or string without its backing array. */
    private static final int WRAPPER = 24;
    /** A node of a linked hash map or a tree map, and its share of the table. */
    private static final int MAP_ENTRY = 40;

    private final Map<Class<?>, Shape> shapes = new HashMap<>();

    /** The size of a class's instances, and their reference fields. */
    private record Shape(long bytes, List<Field> references) {}

    /** Returns the estimate, in bytes. */
    long of(Agent agent) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> pending = new ArrayDeque<>(List.of(agent));
        long bytes = 0;
        while (!pending.isEmpty()) {
            Object next = pending.pop();
            if (!isHosts(next) && seen.add(next)) {
                bytes += Math.ceilDiv(shallow(next, pending), ALIGNMENT) * ALIGNMENT;
            }
        }
        return bytes;
    }

    private static boolean isHosts(Object object) {
        return object instanceof Toolkit
                || object instanceof Enum<?>
                || object.getClass().getPackageName().startsWith("io.murmur.sim");
    }

    /** Returns an object's own size, and queues the objects that it references. */
    private long shallow(Object object, Deque<Object> pending) {
        Class<?> type = object.getClass();
        if (object instanceof Object[] elements) {
            for (Object element : elements) {
                push(element, pending);
            }
        }
        if (type.isArray()) {
            return ARRAY_HEADER + (long) Array.getLength(object) * width(type.getComponentType());
        }
        if (type.getModule().isNamed() && !type.getPackageName().startsWith("io.murmur")) {
            return estimate(object, pending);
        }
        Shape shape = shapes.computeIfAbsent(type, RetainedSize::shape);
        for (Field field : shape.references) {
            try {
                push(field.get(object), pending);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("cannot read " + field, e);
            }
        }
        return shape.bytes;
    }

    private static long estimate(Object object, Deque<Object> pending) {
        return switch (object) {
            case String text -> WRAPPER + ARRAY_HEADER + text.length();
            case BitSet bits -> WRAPPER + ARRAY_HEADER + bits.size() / Byte.SIZE;
            case Map<?, ?> map -> {
                map.forEach((key, value) -> {
                    push(key, pending);
                    push(value, pending);
                });
                yield 2 * WRAPPER + (long) MAP_ENTRY * map.size();
            }
            case Collection<?> elements -> {
                elements.forEach(element -> push(element, pending));
                yield WRAPPER
                        + ARRAY_HEADER
                        + (long) (elements instanceof Set ? MAP_ENTRY : REFERENCE) * elements.size();
            }
            default -> HEADER + Long.BYTES;
        };
    }

    private static void push(@Nullable Object object, Deque<Object> pending) {
        if (object != null) {
            pending.push(object);
        }
    }

    private static Shape shape(Class<?> type) {
        long bytes = HEADER;
        List<Field> references = new ArrayList<>();
        for (Class<?> declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
            for (Field field : declaring.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    bytes += width(field.getType());
                    if (!field.getType().isPrimitive() && field.trySetAccessible()) {
                        references.add(field);
                    }
                }
            }
        }
        return new Shape(bytes, references);
    }

    private static int width(Class<?> type) {
        return switch (type.getName()) {
            case "long", "double" -> Long.BYTES;
            case "short", "char" -> Short.BYTES;
            case "byte", "boolean" -> 1;
            default -> REFERENCE;
        };
    }
}
