<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.holdfast</groupId><artifactId>holdfast</artifactId><version>0.5.0</version></parent>
  <artifactId>holdfast-lab</artifactId>
  <dependencies>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-api</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-cli</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.15</version><scope>runtime</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- For its templates of the pair's configuration; the supervisor itself is started as a process. -->
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-supervisor</artifactId><version>${project.version}</version></dependency>
    <!-- Started as processes, never called: these only say that they are built first. -->
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-agent</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-manager</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-testkit</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- .ci/stories.txt says which tests run inside a lab. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <HOLDFAST_LAB_JAVA_HOME>${java.home}</HOLDFAST_LAB_JAVA_HOME>
            <HOLDFAST_LAB_LOGS>lab-logs/${holdfast.stage}</HOLDFAST_LAB_LOGS>
          </environmentVariables>
          <systemPropertyVariables><holdfast.home>${maven.multiModuleProjectDirectory}</holdfast.home></systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
