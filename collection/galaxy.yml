# packaging/collection.sh adds the version of pom.xml.
namespace: holdfast
name: cluster
description: Virtual machines, rules and hosts of a Holdfast cluster
readme: README.md
authors: [The Holdfast authors]
license: [Apache-2.0]
tags: [infrastructure, virtualization, kvm]
build_ignore: [setup.cfg]
