-- Receipts that were booked twice before stay as they are in matters_fine_receipt.
CREATE TABLE matters_receipt_claim (id TEXT PRIMARY KEY, account_id TEXT NOT NULL);
