<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'

/** One enclosure of a transfer, opened through the transfer. */
defineProps<{ path: string, item: Schemas['Enclosure'] }>()
</script>

<template>
  <a v-if="item.id" :href="`${path}/enclosures/${item.id}`" target="_blank" rel="noopener"
    :title="item.sha256 ? `${item.kind === 'paper' ? '盖章前 Word 原件的 ' : ''}SHA-256 ${item.sha256}` : undefined">
    {{ plainText(item.name) }}
  </a>
  <span v-else>{{ plainText(item.kind === 'excuse' ? `无。${item.name}` : `${item.name}（无电子文件，另行移交）`) }}</span>
</template>
