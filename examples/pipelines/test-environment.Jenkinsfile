// Tests a branch's cart in its own namespace. The environment stays for four hours, and the next build updates it.
node {
  testEnvironment(cluster: 'gd9-t', base: 'shop', branch: env.BRANCH_NAME, keep: '4h',
      images: [cart: "harbor.test.example/shop/cart:build-${env.BUILD_NUMBER}"]) {
    sh './integration-test.sh "http://$GREY_ENV_ADDRESS_CART"'
  }
}
