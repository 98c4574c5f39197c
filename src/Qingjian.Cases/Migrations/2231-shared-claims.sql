-- Receipt numbers are claimed in platform_claim.
DROP TABLE matters_receipt_claim;
