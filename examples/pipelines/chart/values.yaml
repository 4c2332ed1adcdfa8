image:
  repository: harbor.test.example/shop/orders
  tag: "1.0"
region: default
