apiVersion: v2
name: orders
description: An app and its worker. A chart needs no changes to be released in batches.
version: 1.0.0
