package io.murmur.sim.snapshot;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.SerializerFactory;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import com.esotericsoftware.kryo.serializers.ClosureSerializer;
import com.esotericsoftware.kryo.util.DefaultClassResolver;
import com.esotericsoftware.kryo.util.DefaultInstantiatorStrategy;
import com.esotericsoftware.minlog.Log;
import io.murmur.protocol.merkle.Hasher;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objenesis.instantiator.ObjectInstantiator;
import org.objenesis.instantiator.sun.UnsafeFactoryInstantiator;
import org.objenesis.strategy.InstantiatorStrategy;
import org.objenesis.strategy.StdInstantiatorStrategy;

/**
 * Serialises an object graph in pieces, which must be read in the order in which they were written. Fields are found by
 * reflection, so adding one needs no change here. Shared references are preserved.
 */
public final class ObjectGraph {
    private final References references;
    private final Kryo kryo;

    /**
     * Creates an empty graph.
     *
     * @param parts matches the classes whose instances belong to a single agent
     */
    public ObjectGraph(Predicate<Class<?>> parts) {
        references = new References(parts);
        kryo = new Codecs(references);
        kryo.setAutoReset(false);
        kryo.setOptimizedGenerics(false); // it infers the wrong class when a generic type is nested in itself
        kryo.setRegistrationRequired(false);
        kryo.setInstantiatorStrategy(new Instantiation());
        SerializerFactory.FieldSerializerFactory fields = new SerializerFactory.FieldSerializerFactory();
        fields.getConfig().setIgnoreSyntheticFields(false); // they reference an inner class's outer instance
        kryo.setDefaultSerializer(fields);
        Log.set(Log.LEVEL_ERROR); // Kryo warns when it restores lambdas by its fallback, which works too
        kryo.register(ClosureSerializer.Closure.class, new ClosureSerializer());
    }

    /** Selects the serializer for each class. */
    private static final class Codecs extends Kryo {
        Codecs(References references) {
            super(new DefaultClassResolver(), references);
        }

        @Override
        @SuppressWarnings("rawtypes") // Kryo's signature
        public Serializer<?> getDefaultSerializer(Class type) {
            if (type.isRecord()) {
                return new RecordCodec(type);
            }
            if (type == Collections.unmodifiableSortedMap(new TreeMap<>()).getClass()) {
                return new SortedViewCodec();
            }
            if (type == Hasher.class) {
                return new HasherCodec();
            }
            return type.getName().startsWith("java.util.ImmutableCollections$")
                    ? new ImmutableCodec()
                    : super.getDefaultSerializer(type);
        }
    }

    /** Serialises an unmodifiable sorted map by its contents, because Kryo restores a map by putting them. */
    private static final class SortedViewCodec extends Serializer<SortedMap<?, ?>> {
        @Override
        public void write(Kryo kryo, Output output, SortedMap<?, ?> map) {
            kryo.writeObject(output, new TreeMap<>(map));
        }

        @Override
        public SortedMap<?, ?> read(Kryo kryo, Input input, Class<? extends SortedMap<?, ?>> type) {
            SortedMap<?, ?> contents = kryo.readObject(input, TreeMap.class);
            return Collections.unmodifiableSortedMap(contents);
        }
    }

    /** Restores a hasher as a new instance, since it has no state to save. */
    private static final class HasherCodec extends Serializer<Hasher> {
        @Override
        public void write(Kryo kryo, Output output, Hasher hasher) {
            // no state
        }

        @Override
        public Hasher read(Kryo kryo, Input input, Class<? extends Hasher> type) {
            return new Hasher();
        }
    }

    /** Instantiates JDK classes through their constructors, and all others without. */
    private static final class Instantiation implements InstantiatorStrategy {
        private final InstantiatorStrategy standard = new DefaultInstantiatorStrategy(new StdInstantiatorStrategy());

        @Override
        public <T> ObjectInstantiator<T> newInstantiatorOf(Class<T> type) {
            return type.getName().startsWith("java.")
                    ? standard.newInstantiatorOf(type)
                    : new UnsafeFactoryInstantiator<>(type);
        }
    }

    /**
     * Registers an object that is not written, because the reader has its own. Writer and reader must register the same
     * objects in the same order.
     */
    public void registerExternal(Object object) {
        references.registerExternal(object);
        if (object.getClass().isHidden() && kryo.getClassResolver().getRegistration(object.getClass()) == null) {
            kryo.register(object.getClass(), new ExternalLambda());
        }
    }

    /** A placeholder serializer for lambdas, which can only be referenced once both sides have registered them. */
    private static final class ExternalLambda extends Serializer<Object> {
        @Override
        public void write(Kryo kryo, Output output, Object object) {
            throw new IllegalStateException("cannot write an unregistered lambda: " + object);
        }

        @Override
        public Object read(Kryo kryo, Input input, Class<?> type) {
            throw new IllegalStateException("cannot read an unregistered lambda");
        }
    }

    /** Starts the next agent. Nothing may reference the previous agent's objects after this. */
    public void next() {
        references.next();
    }

    public void write(Output to, @Nullable Object object) {
        kryo.writeClassAndObject(to, object);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the caller knows the type that it wrote
    public <T> T read(Input from) {
        return (T) kryo.readClassAndObject(from);
    }
}
