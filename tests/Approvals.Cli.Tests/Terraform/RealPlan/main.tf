variable "generation" {
  type = number
}

variable "token" {
  type      = string
  sensitive = true
  default   = "made-up-Zk3vQ9xLm2Tb"
}

module "outer" {
  source     = "./outer"
  for_each   = toset(["eu.west[1]"])
  generation = var.generation
}

resource "terraform_data" "retired" {
  count = var.generation == 1 ? 1 : 0

  provisioner "local-exec" {
    command = "echo hello"
  }

  provisioner "local-exec" {
    when    = destroy
    command = "echo goodbye"
  }
}

resource "terraform_data" "login" {
  count = var.generation == 2 ? 1 : 0

  provisioner "local-exec" {
    command = "echo ${var.token}"
  }

  provisioner "local-exec" {
    command = "echo made-up-Zk3vQ9xLm2Tb | wc"
  }
}

ephemeral "random_password" "session" {
  length = 16
}
