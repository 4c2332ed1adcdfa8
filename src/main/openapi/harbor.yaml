# What is used of Harbor's API, version 2.x, and no more: replication and scans.
# The client is generated from this at build time; fields that are not here are ignored when an answer is read.
openapi: 3.0.3
info:
  title: Harbor
  version: "2.0"
servers:
  - url: /api/v2.0
security:
  - basic: []
tags:
  - name: artifact
  - name: replication
paths:
  /projects/{project}/repositories/{repository}/artifacts/{reference}:
    get:
      operationId: getArtifact
      tags: [artifact]
      summary: One artifact, with what was asked for.
      parameters:
        - {$ref: "#/components/parameters/project"}
        - {$ref: "#/components/parameters/repository"}
        - {$ref: "#/components/parameters/reference"}
        - name: with_tag
          in: query
          schema: {type: boolean}
        - name: with_scan_overview
          in: query
          schema: {type: boolean}
        - name: X-Accept-Vulnerabilities
          in: header
          description: Media types of reports, the preferred one first.
          schema: {type: string}
      responses:
        "200":
          description: It is there.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Artifact"}
  /projects/{project}/repositories/{repository}/artifacts/{reference}/scan:
    post:
      operationId: scanArtifact
      tags: [artifact]
      summary: Begins a scan for vulnerabilities.
      parameters:
        - {$ref: "#/components/parameters/project"}
        - {$ref: "#/components/parameters/repository"}
        - {$ref: "#/components/parameters/reference"}
      responses:
        "202":
          description: It will be done.
  /replication/policies:
    get:
      operationId: listPolicies
      tags: [replication]
      parameters:
        - {$ref: "#/components/parameters/page"}
        - {$ref: "#/components/parameters/pageSize"}
      responses:
        "200":
          description: A page of them.
          content:
            application/json:
              schema:
                type: array
                items: {$ref: "#/components/schemas/ReplicationPolicy"}
  /replication/executions:
    post:
      operationId: startReplication
      tags: [replication]
      summary: Starts an execution; where it is says the header Location.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/StartReplication"}
      responses:
        "201":
          description: It was started.
  /replication/executions/{id}:
    parameters:
      - {$ref: "#/components/parameters/id"}
    get:
      operationId: getExecution
      tags: [replication]
      responses:
        "200":
          description: How far it is.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReplicationExecution"}
  /replication/executions/{id}/tasks:
    get:
      operationId: listTasks
      tags: [replication]
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/page"}
        - {$ref: "#/components/parameters/pageSize"}
      responses:
        "200":
          description: A page of them.
          content:
            application/json:
              schema:
                type: array
                items: {$ref: "#/components/schemas/ReplicationTask"}
components:
  securitySchemes:
    basic: {type: http, scheme: basic}
  parameters:
    project:
      name: project
      in: path
      required: true
      schema: {type: string}
    repository:
      name: repository
      in: path
      required: true
      description: Without the project; its slashes are encoded twice.
      schema: {type: string}
    reference:
      name: reference
      in: path
      required: true
      description: A digest or a tag.
      schema: {type: string}
    id:
      name: id
      in: path
      required: true
      schema: {type: integer, format: int64}
    page:
      name: page
      in: query
      description: From 1.
      schema: {type: integer}
    pageSize:
      name: page_size
      in: query
      description: At most 100.
      schema: {type: integer}
  schemas:
    Artifact:
      type: object
      properties:
        digest: {type: string}
        size: {type: integer, format: int64}
        tags:
          type: array
          items: {$ref: "#/components/schemas/ArtifactTag"}
        scan_overview:
          description: A report for each of its media types.
          type: object
          additionalProperties: {$ref: "#/components/schemas/ScanReport"}
    ArtifactTag:
      type: object
      properties:
        name: {type: string}
    ScanReport:
      type: object
      properties:
        report_id: {type: string}
        scan_status:
          description: Pending, Scheduled, Running, Success, Error, Stopped.
          type: string
        severity:
          description: None, Negligible, Low, Medium, High, Critical, Unknown.
          type: string
        complete_percent: {type: integer}
        summary: {$ref: "#/components/schemas/VulnerabilityCounts"}
    VulnerabilityCounts:
      type: object
      properties:
        total: {type: integer}
        fixable: {type: integer}
        summary:
          description: How many of each severity.
          type: object
          additionalProperties: {type: integer}
    ReplicationPolicy:
      type: object
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
        enabled: {type: boolean}
        src_registry: {$ref: "#/components/schemas/ReplicationEnd"}
        dest_registry: {$ref: "#/components/schemas/ReplicationEnd"}
        dest_namespace: {type: string}
        dest_namespace_replace_count:
          description: How many parts of the path dest_namespace stands for; -1, all but the last.
          type: integer
        filters:
          type: array
          items: {$ref: "#/components/schemas/ReplicationFilter"}
    ReplicationEnd:
      description: A registry; the Harbor itself has id 0.
      type: object
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
        url: {type: string}
        type: {type: string}
    ReplicationFilter:
      type: object
      properties:
        type:
          description: name, tag, label or resource.
          type: string
        value:
          description: A pattern; a list of names where it is about labels.
        decoration:
          description: matches or excludes.
          type: string
    StartReplication:
      type: object
      required: [policy_id]
      properties:
        policy_id: {type: integer, format: int64}
    ReplicationExecution:
      type: object
      properties:
        id: {type: integer, format: int64}
        policy_id: {type: integer, format: int64}
        status:
          description: InProgress, Succeed, Failed, Stopped.
          type: string
        status_text: {type: string}
        total: {type: integer}
        failed: {type: integer}
        succeed: {type: integer}
        in_progress: {type: integer}
        stopped: {type: integer}
    ReplicationTask:
      type: object
      properties:
        id: {type: integer, format: int64}
        execution_id: {type: integer, format: int64}
        status:
          description: Initialized, Pending, InProgress, Succeed, Failed, Stopped.
          type: string
        operation: {type: string}
        resource_type: {type: string}
        src_resource: {type: string}
        dst_resource: {type: string}
