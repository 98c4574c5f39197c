<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import StateTag from './StateTag.vue'
import { useLive } from './useLive'
import { useLoad } from './useLoad'
import { plainText } from './format'

/** On a matter's page: shows which higher-level system still needs the matter entered or has given it a number, and which has refused it. */
const props = defineProps<{ matter: string, /** It is of a kind that is entered elsewhere. */ entered?: boolean }>()
const readsReports = useSession().may('readReports')
const { data, reload } = useLoad(() => get(`/api/returned-rows/of/${props.matter}`), readsReports)
if (readsReports) useLive('returned-rows', () => void reload())
const listsEntries = props.entered && useSession().may('readCases')
const entries = useLoad(() => get('/api/outside-entries', { matterId: props.matter }), listsEntries)
if (listsEntries) useLive('outside-entries', () => void entries.reload())
</script>

<template>
  <p v-for="one in data ?? []" :key="one.id" class="returned no-print">
    <StateTag v-bind="words.ReturnedRowState[one.state]" />
    {{ plainText(one.formName) }}退回了该事项：<b>{{ plainText(one.reasons.join('；')) }}</b> <RouterLink :to="`/returned-rows/${one.id}`">查看退回事项</RouterLink>
  </p>
  <p v-for="one in entries.data.value?.items.filter(each => each.state !== 'lapsed') ?? []" :key="one.id" class="entry no-print">
    <StateTag v-bind="words.OutsideEntryState[one.state]" />{{ ' ' }}
    <RouterLink :to="`/outside-entries/${one.id}`">{{ plainText(one.formName) }}</RouterLink> {{ plainText(one.outsideNumber ?? '') }}
  </p>
</template>

<style scoped>
.returned { margin: 0 0 var(--gap-2); padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--near);
  background: var(--surface); overflow-wrap: anywhere; }
.entry { margin: 0 0 var(--gap-2); overflow-wrap: anywhere; }
</style>
