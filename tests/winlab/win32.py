"""Texts for Win32 codes, in English and German. They are shortened: the console must decide by the code alone."""

TEXTS = {
    3: ("The system cannot find the path specified", "Das System kann den angegebenen Pfad nicht finden"),
    5: ("Access is denied", "Zugriff verweigert"),
    70: ("The remote server has been paused", "Der Remoteserver wurde angehalten"),
    87: ("The parameter is incorrect", "Falscher Parameter"),
    1059: ("Circular service dependency was specified", "Es wurde eine Ringabhängigkeit angegeben"),
    1753: ("There are no more endpoints available", "Es sind keine weiteren Endpunkte verfügbar"),
    5001: ("Other resources are dependent on this resource", "Andere Ressourcen hängen von dieser Ressource ab"),
    5005: ("A cluster node is not available for this operation", "Für diesen Vorgang ist kein Knoten verfügbar"),
    5007: ("The cluster resource could not be found", "Die Clusterressource wurde nicht gefunden"),
    5010: ("The object already exists", "Das Objekt ist bereits vorhanden"),
    5016: ("The node is not a possible owner of the resource", "Der Knoten ist kein möglicher Besitzer der Ressource"),
    5023: ("The group or resource is not in the correct state", "Die Gruppe oder Ressource hat den falschen Status"),
    5042: ("The cluster node was not found", "Der Clusterknoten wurde nicht gefunden"),
    5050: ("The cluster node is down", "Der Clusterknoten ist nicht aktiv"),
    5058: ("The cluster node is not paused", "Der Clusterknoten ist nicht angehalten"),
    5070: ("The cluster node is paused", "Der Clusterknoten ist angehalten"),
    5908: ("The group is moving to another node", "Die Gruppe wird auf einen anderen Knoten verschoben"),
    5944: ("The group is busy", "Die Gruppe ist ausgelastet"),
    5957: ("A resource vetoed the move", "Eine Ressource hat das Verschieben abgelehnt"),
    5960: ("The resource is locked", "Die Ressource ist gesperrt"),
    5962: ("The node is being drained", "Der Knoten wird gerade ausgeglichen"),
    5987: ("A clustered space is in a degraded condition", "Ein Clusterspeicherplatz ist beeinträchtigt"),
}


def text_of(code: int, german: bool) -> str:
    return TEXTS.get(code, (f"Unknown error ({code:#x})", f"Unbekannter Fehler ({code:#x})"))[german]
