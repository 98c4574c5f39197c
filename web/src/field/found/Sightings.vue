<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { shortText } from '@/ui/format'
import { isEnded, notebooks } from '../sending/held'
import { nameOf } from '../sending/names'
import { askAgain } from '../sending/outbox'
import Icon from '../ui/Icon.vue'
import { outcomeOf } from './outcome'

/** Lists the sightings recorded on this phone without a task, the latest first, with the outcome of each. */
const props = defineProps<{ /** Those that are not finished, instead of the others. */ open?: boolean }>()
const rows = computed(() => notebooks.value.filter(row => row.found && isEnded(row) !== props.open && (!row.abandoned || row.standing?.sighting)).reverse())
onMounted(() => askAgain(rows.value.filter(row => row.standing?.sighting?.state === 'unapproved')))
</script>

<template>
  <div v-if="rows.length" class="rows card">
    <RouterLink v-for="row in rows" :key="row.id" :to="`/found/${row.id}`" class="row">
      <span class="grow">
        <b>{{ nameOf(row) }}</b>
        <span :class="isEnded(row) ? 'hint' : 'near'">{{ shortText(row.begunAt) }}，{{ isEnded(row) ? outcomeOf(row) : '记录未填完，点击继续' }}</span>
      </span>
      <Icon name="next" :size="18" />
    </RouterLink>
  </div>
</template>
