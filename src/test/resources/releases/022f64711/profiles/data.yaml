quorate: 7
agents:
  ocf:shop:ledger: is server keeps-data
  stonith:fence_never: is always-fails
