-- Older clusters have no distributed switch.

update clusters set content = replace(content, '"nextLeaseSlot":', '"switches":[],"nextLeaseSlot":');
