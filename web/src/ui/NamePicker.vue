<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { useSession } from '@/frame/session'
import { namesIn, narrowed, offersOf, several, type Offer, type Picks } from './names'
import { perform } from './feedback'
import { useLoad } from './useLoad'

/**
 * Chooses units, service bodies or colleagues from their register, and holds their names, several with 、 between them.
 * A department that the register lacks is added to it from here.
 */
const props = defineProps<{ id: string, picks: Picks, /** Names that fit this matter, offered first. */ first?: readonly string[] }>()
const name = defineModel<string | null | undefined>({ required: true })
const session = useSession()
const picksPeople = ['colleague', 'colleagues', 'person', 'people'].includes(props.picks)
const picksUnits = !picksPeople && props.picks !== 'body'
const mayRead = props.picks === 'body' || session.may('readCases')
const mayAdd = picksUnits && session.may('checkOrders')
const onlyKnown = props.picks === 'colleague' || props.picks === 'colleagues'

const offers = useLoad(async (): Promise<Offer[]> => {
  if (picksUnits) return offersOf(await get('/api/departments/offers'), props.picks)
  if (picksPeople) return (await get('/api/departments/colleagues')).map(one => ({ name: one.name, group: one.unit }))
  return (await get('/api/third-parties/offers'))
    .map(one => ({ name: one.name, group: '第三方机构', note: one.barred ? '禁入' : one.services, barred: one.barred }))
}, mayRead)
const allOffers = computed((): Offer[] => [
  ...(props.first ?? []).map(one => ({ name: one, group: '与此事有关' })),
  ...(offers.data.value ?? []).filter(one => !props.first?.includes(one.name)),
])
const searchText = ref('')
const shownOffers = computed(() => narrowed(allOffers.value, searchText.value))
const newName = computed(() =>
  (onlyKnown || allOffers.value.some(one => one.name === searchText.value || one.others?.includes(searchText.value)) ? '' : searchText.value))
const chosen = computed(() => (several(props.picks) ? namesIn(name.value) : name.value || undefined))

async function choose(selection?: string | string[]) {
  const [names, before] = [[selection ?? []].flat(), [chosen.value ?? []].flat()]
  name.value = names.join('、')
  if (!mayAdd) return
  for (const one of names.filter(one => !before.includes(one) && !allOffers.value.some(offer => offer.name === one && !offer.usual))) {
    if (await perform(() => call('POST', '/api/departments', { name: one }), `已将“${one}”加入部门名录`)) await offers.reload()
  }
}
</script>

<template>
  <el-select v-if="mayRead" :id="id" class="name-picker" :model-value="chosen" :multiple="several(picks)" filterable
    :filter-method="(text: string) => { searchText = text.trim() }"
    default-first-option :reserve-keyword="false" clearable :placeholder="onlyKnown ? '按姓名或单位查找' : '查找并选择；如未列出，请输入全称'"
    no-data-text="人员名录中无此人" @update:model-value="choose" @visible-change="searchText = ''">
    <el-option v-for="one in shownOffers" :key="one.name" :value="one.name" :label="one.name" :disabled="one.barred">
      {{ one.name }} <small class="hint">{{ one.note ?? one.group }}</small>
    </el-option>
    <el-option v-if="newName" :key="`new ${newName}`" :value="newName" :label="newName">{{ mayAdd ? `＋ 将“${newName}”加入部门名录` : `填写“${newName}”` }}</el-option>
  </el-select>
  <el-input v-else :id="id" :model-value="name ?? ''" @update:model-value="(text: string) => { name = text }" />
</template>
