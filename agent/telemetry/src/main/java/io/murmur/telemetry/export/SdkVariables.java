package io.murmur.telemetry.export;

import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdkBuilder;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The {@code OTEL_*} variables of one SDK. Several agents can share a process, so they replace its environment. */
record SdkVariables(ConfigProperties values, ComponentLoader components) implements ConfigProperties {
    /** Returns a builder that reads only these variables. */
    static AutoConfiguredOpenTelemetrySdkBuilder builder(Map<String, String> variables, ComponentLoader components) {
        AutoConfiguredOpenTelemetrySdkBuilder builder = AutoConfiguredOpenTelemetrySdk.builder();
        try {
            // The public methods only add to the process's environment, and cannot override its OTEL_CONFIG_FILE.
            Method setConfig = builder.getClass().getDeclaredMethod("setConfig", ConfigProperties.class);
            setConfig.setAccessible(true);
            setConfig.invoke(builder, new SdkVariables(DefaultConfigProperties.createFromMap(variables), components));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of the OpenTelemetry SDK is not supported", e);
        }
        return builder.setComponentLoader(components).disableShutdownHook();
    }

    @Override
    public ComponentLoader getComponentLoader() {
        return components;
    }

    @Override
    public @Nullable String getString(String name) {
        return values.getString(name);
    }

    @Override
    public @Nullable Boolean getBoolean(String name) {
        return values.getBoolean(name);
    }

    @Override
    public @Nullable Integer getInt(String name) {
        return values.getInt(name);
    }

    @Override
    public @Nullable Long getLong(String name) {
        return values.getLong(name);
    }

    @Override
    public @Nullable Double getDouble(String name) {
        return values.getDouble(name);
    }

    @Override
    public @Nullable Duration getDuration(String name) {
        return values.getDuration(name);
    }

    @Override
    public List<String> getList(String name) {
        return values.getList(name);
    }

    @Override
    public Map<String, String> getMap(String name) {
        return values.getMap(name);
    }
}
