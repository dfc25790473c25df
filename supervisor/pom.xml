<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.holdfast</groupId><artifactId>holdfast</artifactId><version>0.5.0</version></parent>
  <artifactId>holdfast-supervisor</artifactId>
  <properties>
    <!-- HttpProbe sets it for its process, before the first client of it; here other tests' clients may come first. -->
    <surefire.argLine>-Djdk.httpclient.allowRestrictedHeaders=connection</surefire.argLine>
  </properties>
  <!-- Few dependencies on purpose: it must start fast, stay small and work when everything else on the node is broken. -->
  <dependencies>
    <!-- Only for its reader of the text files that people save, and for its sealing of keys. -->
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-protocol</artifactId><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-testkit</artifactId></dependency>
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- One copy of each template: the package installs these files, the renderer reads them from the class path. -->
      <resource><directory>../packaging/templates</directory><targetPath>io/holdfast/supervisor/templates</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-processor</artifactId><version>${recordbuilder.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The tests leave the machine's own key alone. -->
          <environmentVariables><SYSTEMD_CREDENTIAL_SECRET>${project.build.directory}/credential.secret</SYSTEMD_CREDENTIAL_SECRET></environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
