variable "generation" {
  type = number
}

module "inner" {
  source     = "../inner"
  generation = var.generation
}
