action "local_command" "announce" {
  config {
    command   = "echo"
    arguments = ["deployed"]
  }
}

resource "terraform_data" "release" {
  count = var.generation == 2 ? 1 : 0

  lifecycle {
    action_trigger {
      events  = [after_create]
      actions = [action.local_command.announce]
    }
  }
}
