<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { dayText, plainText } from '@/ui/format'
import EnclosureLink from './EnclosureLink.vue'

/** The correspondence between the bureau and another authority. */
defineProps<{ path: string, replies: readonly Schemas['TransferReply'][] }>()
</script>

<template>
  <template v-if="replies.length">
    <h3 class="subheading">往来</h3>
    <ol class="unmarked small-text">
      <li v-for="(reply, at) in replies" :key="at">
        <b>{{ dayText(reply.on) }} {{ reply.word }}</b>
        <span class="hint">{{ plainText([reply.number, reply.by, reply.fromPaper ? `依文书登记，${dayText(reply.toldOn)} 收到` : '']
          .filter(Boolean).join(' · ')) }}</span>
        <p>{{ plainText(reply.text) }}</p>
        <p v-for="item in reply.files" :key="item.id"><EnclosureLink :path="path" :item="item" /></p>
      </li>
    </ol>
  </template>
</template>

<style scoped>
li { margin-bottom: var(--gap-2); padding-left: var(--gap-3); border-left: 3px solid var(--line); }
.hint { margin-left: var(--gap-2); } p { white-space: pre-line; overflow-wrap: anywhere; }
</style>
