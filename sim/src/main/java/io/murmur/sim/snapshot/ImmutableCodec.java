package io.murmur.sim.snapshot;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Serialises the collections returned by {@link List#of}, {@link Set#of} and {@link Map#of}. */
final class ImmutableCodec extends Serializer<Object> {
    @Override
    public void write(Kryo kryo, Output output, Object object) {
        Object[] elements = object instanceof Map<?, ?> map
                ? map.entrySet().stream()
                        .flatMap(entry -> java.util.stream.Stream.of(entry.getKey(), entry.getValue()))
                        .toArray()
                : ((Collection<?>) object).toArray();
        output.writeVarInt(elements.length, true);
        for (Object element : elements) {
            kryo.writeClassAndObject(output, element);
        }
    }

    @Override
    public Object read(Kryo kryo, Input input, Class<?> type) {
        Object[] elements = new Object[input.readVarInt(true)];
        for (int i = 0; i < elements.length; i++) {
            elements[i] = kryo.readClassAndObject(input);
        }
        if (Map.class.isAssignableFrom(type)) {
            Map.Entry<?, ?>[] entries = new Map.Entry<?, ?>[elements.length / 2];
            for (int i = 0; i < entries.length; i++) {
                entries[i] = Map.entry(elements[2 * i], elements[2 * i + 1]);
            }
            return Map.ofEntries(entries);
        }
        return Set.class.isAssignableFrom(type) ? Set.of(elements) : List.of(elements);
    }
}
