$ErrorActionPreference = 'Stop'

function Stop-Script($Step, [string] $Reason) {
  throw "Stopped. $($Step.Title)$Reason"
}

# Returns the result of a lookup, which must be exactly one VM.
function Select-One($Step, [object[]] $Found) {
  if (-not $Found) { Stop-Script $Step 'The VM was not found. Import a new inventory and export the script again.' }
  if ($Found.Count -gt 1) { Stop-Script $Step 'Several VMs have this name. Add their ids to the plan.' }
  $Found[0]
}

function Stop-BadTarget($Step) {
  Stop-Script $Step "Host $($Step.To) was not found, or cannot accept VMs."
}
