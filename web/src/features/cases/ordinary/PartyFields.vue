<script setup lang="ts">
import { computed } from 'vue'
import type { Licence } from '@/recognition/papers/businessLicence'
import ReadLicence from '@/recognition/ReadLicence.vue'
import FormField from '@/ui/FormField.vue'
import { formProposed, partyWords, type PartyTyped } from './party'

/** The party inside a FormPage: the officer chooses its kind, and the kind sets the fields. Start it with `partyTyped`, check it with `partyFaults`. */
const { at = 'party.', onlyPerson = false, complete = false, onSite = null } = defineProps<{
  /** The prefix of the field names. */
  at?: string
  onlyPerson?: boolean
  /** A paper is issued at once, so nothing that it must name can be added later. */
  complete?: boolean
  /** The person whom the officers met on site; offered as the party or the operator. */
  onSite?: { name: string, idNumber: string } | null
}>()
const party = defineModel<PartyTyped>({ required: true })
const words = computed(() => party.value.form ? partyWords[party.value.form] : undefined)
const isTrader = computed(() => party.value.form === 'individualBusiness')
const isPerson = computed(() => party.value.form === 'naturalPerson')
const hint = computed(() => {
  const proposed = formProposed(party.value)
  if (proposed && proposed !== party.value.form) return `根据信用代码推测为${partyWords[proposed].word}，请对照营业执照选定。`
  if (!words.value) return '请对照营业执照或身份证选定。类别决定听证门槛、可用的档次和文书写法。'
  return `${words.value.what}。听证门槛按${isTrader.value || isPerson.value ? '公民' : '法人或者其他组织'}的数额。`
})
const laterHint = computed(() => complete ? '' : '文书须载明，请尽早补充')

const takeLicence = (licence: Licence) => Object.assign(party.value, Object.fromEntries(Object.entries(licence).filter(([, value]) => value)))

function copyOnSite() {
  if (onSite) Object.assign(party.value, { [isPerson.value ? 'name' : 'representative']: onSite.name, idNumber: onSite.idNumber })
}
</script>

<template>
  <div class="party">
    <ReadLicence v-if="!onlyPerson && !isPerson" class="whole" :take="takeLicence" />
    <FormField v-if="!onlyPerson" class="whole" :field="`${at}form`" label="当事人类别" required :hint="hint">
      <el-radio-group :model-value="party.form ?? undefined" aria-label="当事人类别" @update:model-value="party.form = $event as PartyTyped['form']">
        <el-radio-button v-for="(one, form) in partyWords" :key="form" :value="form">{{ one.word }}</el-radio-button>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" :field="`${at}name`" :label="words?.name ?? '名称或姓名'" :required="!isTrader">
      <el-input :id="id" v-model="party.name" maxlength="100" :placeholder="isTrader ? '无字号时不填' : ''" />
    </FormField>
    <FormField v-if="!isPerson" v-slot="{ id }" :field="`${at}creditCode`" label="统一社会信用代码">
      <el-input :id="id" v-model="party.creditCode" maxlength="30" />
    </FormField>
    <FormField v-if="words?.representative" v-slot="{ id }" :field="`${at}representative`" :label="words.representative" :required="complete">
      <el-input :id="id" v-model="party.representative" maxlength="50" :placeholder="laterHint" />
    </FormField>
    <FormField v-if="isPerson || isTrader" v-slot="{ id }" :field="`${at}idNumber`" :label="isTrader ? '经营者身份证件号码' : '身份证件号码'" :required="complete">
      <el-input :id="id" v-model="party.idNumber" maxlength="30" :placeholder="laterHint" />
    </FormField>
    <p v-if="onSite && (isPerson || isTrader) && !party.idNumber" class="whole">
      <el-button link type="primary" @click="copyOnSite()">{{ isPerson ? '当事人' : '经营者' }}即笔录中的现场负责人{{ onSite.name }}</el-button>
    </p>
    <template v-if="words">
      <FormField v-slot="{ id }" :field="`${at}address`" :label="words.address" :required="complete">
        <el-input :id="id" v-model="party.address" maxlength="200" :placeholder="laterHint" />
      </FormField>
      <FormField v-slot="{ id }" :field="`${at}phone`" label="联系电话"><el-input :id="id" v-model="party.phone" maxlength="30" /></FormField>
    </template>
  </div>
</template>

<style scoped>
.party { display: grid; grid-template-columns: repeat(auto-fill, minmax(250px, 1fr)); gap: var(--gap-3); }
.whole { grid-column: 1 / -1; }
</style>
