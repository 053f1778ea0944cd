# The site that .ci/site builds. hooks.py derives its navigation from docs/README.md.
site_name: Murmur
docs_dir: ../../docs
site_dir: ../../target/site
use_directory_urls: false
hooks: [hooks.py]
extra_css: [site.css]
extra: {generator: false}

theme:
  name: material
  font: false # web fonts would come from the network
  palette: {primary: blue grey}
  features: [navigation.tabs, navigation.sections, navigation.footer, search.highlight, content.code.copy]

plugins:
  - search:
      separator: '[\s\-,:!=\[\]()"/`]+|\.(?!\d)' # also finds the parts of a setting or a route

markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # GitHub's anchors

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
