<script setup lang="ts">
import { computed } from 'vue'
import FormField from '@/ui/FormField.vue'
import { formProposed, partyWords, type PartyTyped } from './party'

/** The party inside a FormPage: the officer chooses its kind, and the kind sets the fields. Start it with `partyTyped`, check it with `partyFaults`. */
const { at = 'party.', onlyPerson = false, complete = false, onSite = null } = defineProps<{
  /** What the names of the fields begin with. */
  at?: string
  onlyPerson?: boolean
  /** A paper is issued at once, so nothing that it must name can be added later. */
  complete?: boolean
  /** Whom the officers met; offered as the person or the operator. */
  onSite?: { name: string, idNumber: string } | null
}>()
const party = defineModel<PartyTyped>({ required: true })
const words = computed(() => party.value.form ? partyWords[party.value.form] : undefined)
const trader = computed(() => party.value.form === 'individualBusiness')
const person = computed(() => party.value.form === 'naturalPerson')
const hint = computed(() => {
  const proposed = formProposed(party.value)
  if (proposed && proposed !== party.value.form) return `从信用代码看像是${partyWords[proposed].word}，请对照营业执照选定。`
  if (!words.value) return '请对照营业执照或者身份证选定。类别决定听证门槛、可用的档次和文书写法。'
  return `${words.value.what}。听证门槛按${trader.value || person.value ? '公民' : '法人或者其他组织'}的数额。`
})
const later = computed(() => complete ? '' : '文书须载明，请尽早补上')

function takeOnSite() {
  if (onSite) Object.assign(party.value, { [person.value ? 'name' : 'representative']: onSite.name, idNumber: onSite.idNumber })
}
</script>

<template>
  <div class="party">
    <FormField v-if="!onlyPerson" class="whole" :field="`${at}form`" label="当事人类别" required :hint="hint">
      <el-radio-group :model-value="party.form ?? undefined" aria-label="当事人类别" @update:model-value="party.form = $event as PartyTyped['form']">
        <el-radio-button v-for="(one, form) in partyWords" :key="form" :value="form">{{ one.word }}</el-radio-button>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" :field="`${at}name`" :label="words?.name ?? '名称或者姓名'" :required="!trader">
      <el-input :id="id" v-model="party.name" maxlength="100" :placeholder="trader ? '没有字号的不填' : ''" />
    </FormField>
    <FormField v-if="!person" v-slot="{ id }" :field="`${at}creditCode`" label="统一社会信用代码">
      <el-input :id="id" v-model="party.creditCode" maxlength="30" />
    </FormField>
    <FormField v-if="words?.representative" v-slot="{ id }" :field="`${at}representative`" :label="words.representative" :required="complete">
      <el-input :id="id" v-model="party.representative" maxlength="50" :placeholder="later" />
    </FormField>
    <FormField v-if="person || trader" v-slot="{ id }" :field="`${at}idNumber`" :label="trader ? '经营者身份证件号码' : '身份证件号码'" :required="complete">
      <el-input :id="id" v-model="party.idNumber" maxlength="30" :placeholder="later" />
    </FormField>
    <p v-if="onSite && (person || trader) && !party.idNumber" class="whole">
      <el-button link type="primary" @click="takeOnSite()">{{ person ? '当事人' : '经营者' }}就是笔录中的现场负责人{{ onSite.name }}</el-button>
    </p>
    <template v-if="words">
      <FormField v-slot="{ id }" :field="`${at}address`" :label="words.address" :required="complete">
        <el-input :id="id" v-model="party.address" maxlength="200" :placeholder="later" />
      </FormField>
      <FormField v-slot="{ id }" :field="`${at}phone`" label="联系电话"><el-input :id="id" v-model="party.phone" maxlength="30" /></FormField>
    </template>
  </div>
</template>

<style scoped>
.party { display: grid; grid-template-columns: repeat(auto-fill, minmax(250px, 1fr)); gap: var(--gap-3); }
.whole { grid-column: 1 / -1; }
</style>
