variable "generation" {
  type = number
}

resource "terraform_data" "migrate" {
  count            = 2
  triggers_replace = var.generation

  provisioner "local-exec" {
    command = "echo migrate orders"
  }
}
