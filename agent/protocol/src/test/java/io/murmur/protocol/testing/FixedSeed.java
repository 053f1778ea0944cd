package io.murmur.protocol.testing;

import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives every property the seed in {@code murmur.seed}, so that a build's result depends only on the commit.
 * Also scales the tries of the {@link Campaign} and the {@link Quick} tier.
 */
public final class FixedSeed implements AroundPropertyHook {
    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        String seed = System.getProperty("murmur.seed", "1");
        if (!seed.equals("random") && context.attributes().seed().isEmpty()) {
            context.attributes().setSeed(seed);
        }
        if (context.findAnnotation(Tag.class)
                .filter(tag -> tag.value().equals("campaign"))
                .isPresent()) {
            context.attributes().tries().map(Campaign::runs).ifPresent(context.attributes()::setTries);
        } else {
            context.attributes().tries().map(Quick::runs).ifPresent(context.attributes()::setTries);
        }
        return property.execute();
    }
}
