# Merges Maven's bills of materials for each platform, and adds the works that Maven does not know.

def runtime:
    "pkg:generic/openjdk@\(.JAVA_VERSION)?arch=\(.OS_ARCH)&os=\(.OS_NAME | ascii_downcase)" as $purl
    | {
        type: "platform", "bom-ref": $purl, purl: $purl, name: "openjdk", version: .JAVA_RUNTIME_VERSION, publisher: .IMPLEMENTOR,
        description: "Java runtime of the \(.OS_NAME) packages", licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}]
    };

def asset($name; $licence): {type: "file", "bom-ref": $name, name: $name, licenses: [{license: {id: $licence}}]};

[
    ($runtimes[] | runtime),
    asset("Inter"; "OFL-1.1"), asset("JetBrains Mono"; "OFL-1.1"), asset("Material Design Icons"; "Apache-2.0")
] as $others
| .[0] + {
    components: ((map(.components[]) | unique_by(."bom-ref")) + $others),
    dependencies: (
        map(.dependencies[]) + [{ref: .[0].metadata.component."bom-ref", dependsOn: ($others | map(."bom-ref"))}]
        | group_by(.ref) | map({ref: .[0].ref, dependsOn: (map(.dependsOn[]?) | unique)})
    )
}
| .metadata.timestamp = (env.SOURCE_DATE_EPOCH | tonumber | todate)
