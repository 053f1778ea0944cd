// Bundles the viewer into target/, a directory of static files.
import { copyFile, rm } from "node:fs/promises";
import { build } from "esbuild";

await rm("target", { recursive: true, force: true });
await build({
  entryPoints: ["app.jsx"],
  outdir: "target",
  bundle: true,
  minify: true,
  jsx: "automatic",
  legalComments: "linked",
  logLevel: "error",
  loader: { ".woff": "empty", ".woff2": "file" },
  define: { "process.env.NODE_ENV": '"production"', global: "window" },
  // Perses loads it both with import and with require. Two copies would not share their context, and the page would be blank.
  alias: { "@tanstack/react-query": "./node_modules/@tanstack/react-query/build/lib/index.js" },
});
// Last, because it marks the bundle as complete.
await copyFile("index.html", "target/index.html");
