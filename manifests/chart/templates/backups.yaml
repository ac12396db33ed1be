{{ include "firebreak.webhooks" (dict "root" . "document" (.Files.Get "files/backups.yaml") "backups" true) }}
