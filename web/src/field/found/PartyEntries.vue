<script setup lang="ts">
import { computed } from 'vue'
import type { Licence } from '@/recognition/papers/businessLicence'
import ReadLicence from '@/recognition/ReadLicence.vue'
import { isWrongCode } from '@/ui/creditCode'
import { halfWidth } from '@/ui/format'
import { isMistyped } from '../notebook/lacks'
import Entry from '../ui/Entry.vue'
import { complain } from '../ui/feedback'
import { reportsOnly } from '../vault/vault'
import { asKind, partyKinds, type Party } from './party'

/** The kind of party and the fields of that kind. A grid worker does not ask for identity documents, so is shown only the name field. */
const props = defineProps<{
  party: Party
  save: (change: Partial<Party>) => Promise<unknown>
  /** The place of the record, given when a record is being made, which must name the party. The place is offered as the address. */
  place?: string
}>()
const kind = computed(() => props.party.partyForm ? partyKinds[props.party.partyForm] : undefined)
const chooseKind = (form: Party['partyForm']) => props.save(asKind(form)).catch(complain)
const normaliseCode = (typed: string) => halfWidth(typed).replace(/\s/g, '').toUpperCase()

function takeLicence({ form, name, creditCode, representative, address }: Licence) {
  const confirmed = Object.entries({ partyName: name, creditCode, legalRepresentative: representative, partyAddress: address }).filter(([, value]) => value)
  return props.save({ ...form && asKind(form), ...Object.fromEntries(confirmed) })
}
</script>

<template>
  <div class="chips" role="group" aria-label="当事人类别">
    <button v-for="(one, form) in partyKinds" :key="form" type="button" class="chip" :aria-pressed="party.partyForm === form" @click="chooseKind(form)">
      {{ one.word }}
    </button>
    <button type="button" class="chip" :aria-pressed="!party.partyForm" @click="chooseKind(null)">不清楚</button>
  </div>
  <ReadLicence v-if="!reportsOnly && party.partyForm !== 'naturalPerson'" :take="takeLicence">
    <template #button="{ choose, busy }"><button type="button" class="plain" :disabled="busy" @click="choose">拍照识别营业执照</button></template>
  </ReadLicence>
  <Entry :label="kind?.name ?? (place === undefined ? '名称（选填）' : '名称或姓名')" :value="party.partyName" :save="partyName => save({ partyName })" />
  <slot />
  <template v-if="kind && !reportsOnly">
    <template v-if="kind.representative">
      <Entry :label="kind.representative" :value="party.legalRepresentative" :save="legalRepresentative => save({ legalRepresentative })" />
      <Entry label="统一社会信用代码" :value="party.creditCode" :save="typed => save({ creditCode: normaliseCode(typed) })" />
      <b v-if="isWrongCode(party.creditCode)" class="bad">信用代码不正确，请对照营业执照核对。</b>
    </template>
    <Entry v-if="kind.identity" :label="kind.identity" :value="party.partyIdentity" :save="typed => save({ partyIdentity: normaliseCode(typed) || null })" />
    <b v-if="isMistyped(party.partyIdentity ?? '')" class="bad">身份证号码校验不对，请对照证件核对。</b>
    <Entry :label="kind.address" :value="party.partyAddress" :save="partyAddress => save({ partyAddress })" />
    <button v-if="place && !party.partyAddress" type="button" class="plain" @click="save({ partyAddress: place }).catch(complain)">
      {{ kind.address }}即当前地点
    </button>
  </template>
</template>
