<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import PhoneNumber from '@/ui/PhoneNumber.vue'
import { plainText } from '@/ui/format'
import type { Source } from '../sources/source'
import type { Entry } from './entries'

/** 联系人: the source's contacts and their phone numbers. */
const props = defineProps<{ source: Source, firm: boolean, entries: readonly Entry[] }>()
// The reason is given once and holds for the other numbers of this file too; the audit log records it with each.
const reason = ref('')

/** `key` is the id of the entry that holds the number, or of the source itself. */
interface Line { role: string, name: string, phone: string, key: string }
const lines = computed<Line[]>(() => {
  const mainContact = { role: props.firm ? '环保联系人' : '联系人', name: props.source.contactName, phone: props.source.contactPhone, key: props.source.id }
  const entryContacts = props.entries.filter(entry => entry.counts && ['contact', 'third-party', 'officer'].includes(entry.kind)).map(entry => ({
    role: entry.answers.role ?? entry.answers.service ?? '', phone: entry.answers.phone ?? '', key: entry.id,
    name: [entry.answers.name, entry.answers.person ?? entry.answers.body].filter(Boolean).join(' · '),
  }))
  const representative = { role: '法定代表人', name: props.source.legalRepresentative, phone: '', key: '' }
  return [...(props.firm || representative.name ? [representative] : []), ...(mainContact.name || mainContact.phone ? [mainContact] : []), ...entryContacts]
})

const revealPhone = (line: Line) => async (why: string) => (line.key === props.source.id
  ? (await call('POST', `/api/sources/${line.key}/contact`, { reason: why })).phone
  : (await call('POST', `/api/entries/${line.key}/contact`, { reason: why })).phone ?? '')
</script>

<template>
  <section class="card" aria-label="联系人">
    <h2 class="gap-below">联系人</h2>
    <p v-if="!lines.length" class="hint">尚未登记联系人。</p>
    <dl>
      <template v-for="(line, at) in lines" :key="at">
        <dt>{{ line.role }}</dt><dd><b>{{ plainText(line.name) || '未登记' }}</b></dd>
        <dd class="unbroken">
          <PhoneNumber v-model:reason="reason" :phone="line.phone" :show="revealPhone(line)" />
        </dd>
      </template>
    </dl>
  </section>
</template>

<style scoped>
dl { display: grid; grid-template-columns: 92px minmax(0, 1fr) auto; gap: 9px var(--gap-2); }
</style>
