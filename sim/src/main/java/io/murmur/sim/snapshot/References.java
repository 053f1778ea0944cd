package io.murmur.sim.snapshot;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.ReferenceResolver;
import com.esotericsoftware.kryo.util.IdentityObjectIntMap;
import com.esotericsoftware.kryo.util.Util;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Assigns ids to a graph's objects so that each is written once. Most objects belong to a single agent, and their ids
 * restart with each agent, so a million agents need no table of all their objects.
 */
final class References implements ReferenceResolver {
    private static final int OWN_MAX = 1_024;

    private final Predicate<Class<?>> parts;
    private final ClassValue<Boolean> own = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return parts.test(type) && !known.contains(type);
        }
    };
    private final ClassValue<Boolean> counted = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return !Util.isWrapperClass(type) && !Util.isEnum(type) && type != String.class;
        }
    };
    private final Set<Class<?>> known = new HashSet<>();
    private final IdentityObjectIntMap<Object> sharedNumbers = new IdentityObjectIntMap<>();
    private final IdentityObjectIntMap<Object> ownNumbers = new IdentityObjectIntMap<>();
    private final List<@Nullable Object> shared = new ArrayList<>();
    private final List<@Nullable Object> mine = new ArrayList<>();

    /**
     * Creates an empty table.
     *
     * @param parts matches the classes whose instances belong to a single agent
     */
    References(Predicate<Class<?>> parts) {
        this.parts = parts;
    }

    /** Assigns an id to an object that is not written, because the reader has its own. */
    void registerExternal(Object object) {
        known.add(object.getClass());
        if (sharedNumbers.get(object, -1) < 0) {
            sharedNumbers.put(object, sharedNumbers.size);
            shared.add(object);
        }
    }

    /** Starts the next agent. Nothing may reference the previous agent's objects after this. */
    void next() {
        ownNumbers.clear(OWN_MAX);
        mine.clear();
    }

    @Override
    public void setKryo(Kryo kryo) {
        // not needed
    }

    @Override
    public int getWrittenId(Object object) {
        boolean part = own.get(object.getClass());
        int number = (part ? ownNumbers : sharedNumbers).get(object, -1);
        return number < 0 ? -1 : id(number, part);
    }

    @Override
    public int addWrittenObject(Object object) {
        boolean part = own.get(object.getClass());
        IdentityObjectIntMap<Object> numbers = part ? ownNumbers : sharedNumbers;
        int number = numbers.size;
        numbers.put(object, number);
        return id(number, part);
    }

    private static int id(int number, boolean part) {
        return number << 1 | (part ? 1 : 0);
    }

    @Override
    @SuppressWarnings("rawtypes") // Kryo's signature
    public int nextReadId(Class type) {
        boolean part = own.get(type);
        List<@Nullable Object> objects = part ? mine : shared;
        objects.add(null);
        return id(objects.size() - 1, part);
    }

    @Override
    public void setReadObject(int id, Object object) {
        objects(id).set(id >>> 1, object);
    }

    @Override
    @SuppressWarnings("rawtypes") // Kryo's signature
    public @Nullable Object getReadObject(Class type, int id) {
        return objects(id).get(id >>> 1);
    }

    private List<@Nullable Object> objects(int id) {
        return (id & 1) == 1 ? mine : shared;
    }

    @Override
    public void reset() {
        // ids must survive across the pieces of a graph
    }

    @Override
    @SuppressWarnings("rawtypes") // Kryo's signature
    public boolean useReferences(Class type) {
        return counted.get(type);
    }
}
