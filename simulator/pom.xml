<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.holdfast</groupId><artifactId>holdfast</artifactId><version>0.5.0</version></parent>
  <artifactId>holdfast-simulator</artifactId>
  <properties>
    <!-- Thousands of histories: the optimizing compiler is worth its time here. -->
    <surefire.argLine>-XX:TieredStopAtLevel=4</surefire.argLine>
  </properties>
  <dependencies>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-replay</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <!-- Only for its lease rules (package rule), which need nothing: none of the agent's own dependencies comes along. -->
    <dependency>
      <groupId>io.holdfast</groupId><artifactId>holdfast-agent</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Likewise for the rules of the site lease. -->
    <dependency>
      <groupId>io.holdfast</groupId><artifactId>holdfast-protocol</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-testkit</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
