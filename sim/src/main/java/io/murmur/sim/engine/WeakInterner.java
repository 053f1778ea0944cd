package io.murmur.sim.engine;

import com.github.benmanes.caffeine.cache.Interner;
import io.murmur.hierarchical.group.ValueInterner;

/** Interns equal values for as long as an agent references them. */
final class WeakInterner implements ValueInterner {
    private final Interner<Object> values = Interner.newWeakInterner();

    @Override
    @SuppressWarnings("unchecked") // the interner returns an object equal to its argument
    public <T> T intern(T value) {
        return (T) values.intern(value);
    }
}
