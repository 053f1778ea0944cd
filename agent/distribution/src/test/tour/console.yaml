file_format: "1.2"
tracer_provider: {processors: [simple: {exporter: {console: }}]}
meter_provider: {readers: [periodic: {interval: 1000, exporter: {console: }}]}
logger_provider: {processors: [batch: {exporter: {console: }}]}
