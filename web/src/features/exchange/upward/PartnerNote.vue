<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import PartnerBatch from './PartnerBatch.vue'

/** On a clue sent to or received from another unit, shows the pending parcel if that unit is a partner. */
const props = defineProps<{ unit: string, version: number }>()
const load = useLoad(() => get('/api/parcel-senders'))
watch(() => props.version, () => void load.reload())
useLive('upward-batches', () => void load.reload())
const partner = computed(() => load.data.value?.senders.find(one => one.form && one.name === props.unit))
</script>

<template>
  <p v-if="partner" class="note no-print gap-around">
    与{{ plainText(partner.name) }}通过交换包往来：<PartnerBatch :partner="partner" /><br>
    <span class="hint">签收和结果随包带回，无需手工登记。手工登记过签收的线索，不再随包发出。</span>
  </p>
</template>
