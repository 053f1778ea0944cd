/**
 * Renders the generated files from Weaver-compatible templates. {@link io.murmur.schema.render.ResolvedDocument} is the
 * registry as Weaver passes it to templates, and {@link io.murmur.schema.render.TemplateFolder} is a directory of
 * templates with its {@code weaver.yaml}. {@link io.murmur.schema.render.Renderer} filters the registry with jq and
 * renders the templates with Jinja.
 */
@NullMarked
package io.murmur.schema.render;

import org.jspecify.annotations.NullMarked;
